//! A site's replica of the account, and how replicas are merged.

use serde::Serialize;

use super::params::Site;
use hb_sim::Micros;

/// The initial balance, in dollars.
pub const OPENING_BALANCE: i64 = 300;
/// The amount of a payment, in dollars. The balance covers one payment but not two.
pub const PRICE: i64 = 200;

/// One site's replica of the account.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Account {
    /// Whether each site's payment is included. A site pays at most once.
    paid: [bool; 3],
    /// The time of the latest included payment. Clocks are perfect in this lab.
    #[serde(rename = "stamp")]
    timestamp: Micros,
}

impl Account {
    /// Returns the balance, in dollars.
    pub fn balance(self) -> i64 {
        let paid = self.paid.iter().map(|paid| i64::from(*paid));
        OPENING_BALANCE - PRICE * paid.sum::<i64>()
    }

    /// Returns whether the payment from `site` is included.
    pub fn includes_payment(self, site: Site) -> bool {
        self.paid[site.index()]
    }

    /// Records a payment.
    pub fn pay(&mut self, site: Site, now: Micros) {
        self.paid[site.index()] = true;
        self.timestamp = now;
    }

    /// Merges another replica into this one: the union of their payments if `merge_payments` is set, and
    /// last write wins otherwise.
    pub fn merge(&mut self, other: Self, merge_payments: bool) {
        if merge_payments {
            self.paid =
                Site::ALL.map(|site| self.includes_payment(site) || other.includes_payment(site));
            self.timestamp = self.timestamp.max(other.timestamp);
        } else if other.timestamp > self.timestamp {
            *self = other;
        }
    }
}

/// Formats an amount, as in `$100` or `−$100`.
pub fn format_dollars(amount: i64) -> String {
    // The word joiner prevents a line break between the sign and the amount.
    let sign = if amount < 0 { "−\u{2060}" } else { "" };
    format!("{sign}${}", amount.unsigned_abs())
}
