//! The policies that can reject an attempt before it's sent.

use hb_theory::{Micros, Random};

use crate::{
    BreakerState, Call, Failure,
    policy::{breaker::Breaker, retry::RetryBudget, throttle::Throttle},
};

/// One calling instance's state for one edge.
#[derive(Clone, Debug)]
pub(super) struct Guards {
    pub budget: Option<RetryBudget>,
    /// The bulkhead's remaining capacity.
    permits: u32,
    throttle: Option<Throttle>,
    breaker: Option<Breaker>,
    /// The breaker's state as of the last [`Self::breaker_change`].
    reported_state: BreakerState,
}

impl Guards {
    pub fn new(call: &Call) -> Self {
        Self {
            budget: call.retry.and_then(|retry| retry.budget).map(RetryBudget::new),
            permits: call.bulkhead.unwrap_or(u32::MAX),
            throttle: call.throttle.map(Throttle::new),
            breaker: call.breaker.map(Breaker::new),
            reported_state: BreakerState::Closed,
        }
    }

    /// Forgets everything, as a crashed process does.
    pub fn reset(&mut self, call: &Call) {
        *self = Self { reported_state: self.reported_state, ..Self::new(call) };
    }

    /// Admits an attempt, which must later be released.
    ///
    /// # Errors
    ///
    /// Returns the failure for the first policy that rejects it: bulkhead, throttle, or breaker.
    #[inline]
    pub fn acquire(&mut self, now: Micros, random: &mut Random) -> Result<(), Failure> {
        if self.permits == 0 {
            return Err(Failure::BulkheadFull);
        }

        let passes_throttle =
            self.throttle.as_mut().is_none_or(|throttle| throttle.allow(now, random));
        if !passes_throttle {
            return Err(Failure::Throttled);
        }

        let passes_breaker = self.breaker.as_mut().is_none_or(|breaker| breaker.allow(now));
        if !passes_breaker {
            return Err(Failure::BreakerOpen);
        }

        self.permits -= 1;
        Ok(())
    }

    /// Releases an attempt that has ended, and records whether the callee seemed healthy.
    #[inline]
    pub fn release(&mut self, now: Micros, healthy: bool) {
        self.permits += 1;
        if let Some(throttle) = &mut self.throttle {
            throttle.record(healthy);
        }
        if let Some(breaker) = &mut self.breaker {
            breaker.record(now, healthy);
        }
    }

    /// Releases a canceled attempt, which the breaker counts as neither a success nor a failure.
    pub fn cancel(&mut self) {
        self.permits += 1;
        // The request was sent and the callee didn't reject it, so it counts as accepted.
        if let Some(throttle) = &mut self.throttle {
            throttle.record(true);
        }
        if let Some(breaker) = &mut self.breaker {
            breaker.cancel();
        }
    }

    /// Returns the breaker's state if it has changed since the last call.
    #[inline]
    pub fn breaker_change(&mut self) -> Option<BreakerState> {
        let state = self.breaker.as_ref()?.state();
        let previous = std::mem::replace(&mut self.reported_state, state);
        (state != previous).then_some(state)
    }
}
