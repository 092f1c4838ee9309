//! This machine's address on the local network, and a QR code that brings phones to it.

use std::net::{IpAddr, Ipv4Addr, UdpSocket};

use qrcodegen::{QrCode, QrCodeEcc};

/// An address that is reserved for documentation, so that only the default route leads to it.
const REMOTE: (Ipv4Addr, u16) = (Ipv4Addr::new(198, 51, 100, 1), 9);
/// The quiet zone required by ISO/IEC 18004, in modules.
const QUIET_ZONE: i32 = 4;

// Terminal themes redefine only the first 16 of the 256 colors.
const BLACK: u8 = 16;
const WHITE: u8 = 231;
const RESET_COLORS: &str = "\x1b[0m";

/// Returns this machine's address on the interface that has the default route, if there is one.
#[must_use]
pub fn address() -> Option<IpAddr> {
    // Connecting a UDP socket chooses an interface without sending anything.
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    socket.connect(REMOTE).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

/// Returns terminal output that shows `url` as a QR code and as text.
///
/// # Errors
///
/// Returns an error if `url` is too long for a QR code.
pub fn invitation(url: &str) -> Result<String, String> {
    let code = QrCode::encode_text(url, QrCodeEcc::Medium)
        .map_err(|error| format!("cannot make a QR code for {url}: {error}"))?;
    Ok(format!("{}\nOn the same network, scan the code or open {url}", draw(&code)))
}

/// Draws two rows of modules on each line, because a character is twice as tall as it is wide.
fn draw(code: &QrCode) -> String {
    let modules = -QUIET_ZONE..code.size() + QUIET_ZONE;
    let color = |x, y| if code.get_module(x, y) { BLACK } else { WHITE };

    let mut text = String::new();
    for y in modules.clone().step_by(2) {
        text.extend(modules.clone().map(|x| cell(color(x, y), color(x, y + 1))));
        text.push_str(RESET_COLORS);
        text.push('\n');
    }
    text
}

/// Returns a character with both of its halves colored, so that the terminal's theme has no effect.
fn cell(upper: u8, lower: u8) -> String {
    // Some terminals recolor text that matches its background.
    let glyph = if upper == lower { ' ' } else { '▄' };
    format!("\x1b[48;5;{upper};38;5;{lower}m{glyph}")
}
