//! Tests over real sockets of who can reach the server, and what they can read.

#![allow(clippy::unwrap_used, clippy::panic, reason = "a test fails by panicking")]

use std::fs;
use std::io::{Read, Write};
use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpStream};
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;

use flate2::read::GzDecoder;
use hb_server::{Audience, Server, lan};

const HOME: &str = "the home page";
const NOT_FOUND: &str = "no such page";
const SECRET: &str = "a private file";
const LOOPBACK: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
/// The side of a QR code's module in the image that is scanned, in pixels.
const MODULE_PIXELS: usize = 4;

/// Creates a site beside a private directory, whose name starts with the site's. Returns both.
fn site_and_private_dir(test: &str) -> (PathBuf, PathBuf) {
    let parent = Path::new(env!("CARGO_TARGET_TMPDIR")).join("server").join(test);
    if parent.exists() {
        fs::remove_dir_all(&parent).unwrap();
    }

    let site = parent.join("site");
    fs::create_dir_all(site.join("about")).unwrap();
    fs::write(site.join("index.html"), HOME).unwrap();
    fs::write(site.join("404.html"), NOT_FOUND).unwrap();

    let private = parent.join("site-private");
    fs::create_dir_all(&private).unwrap();
    fs::write(private.join("index.html"), SECRET).unwrap();
    (site, private)
}

/// Serves `site` until the test ends. Returns the address that the server is bound to.
async fn start(audience: Audience, site: &Path, base: &str) -> SocketAddr {
    let server = Server::bind_for(audience, site, base, 0).await.unwrap();
    let address = server.address;
    tokio::spawn(server.run());
    address
}

struct Response {
    status: u16,
    headers: String,
    body: Vec<u8>,
}

/// Requests `path` exactly as it is written. An HTTP client would normalize it.
fn get(host: IpAddr, port: u16, path: &str, encoding: &str) -> Response {
    // HTTP/1.0 has no chunked bodies.
    let request = format!("GET {path} HTTP/1.0\r\nAccept-Encoding: {encoding}\r\n\r\n");
    let mut stream = TcpStream::connect((host, port)).unwrap();
    stream.write_all(request.as_bytes()).unwrap();
    let mut bytes = Vec::new();
    stream.read_to_end(&mut bytes).unwrap();

    let blank_line = b"\r\n\r\n";
    let end = bytes.windows(blank_line.len()).position(|window| window == blank_line).unwrap();
    let body = bytes.split_off(end + blank_line.len());
    let headers = String::from_utf8(bytes).unwrap();
    let status = headers.split(' ').nth(1).unwrap().parse().unwrap();
    Response { status, headers, body }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_default_binds_only_to_loopback() {
    let (site, _) = site_and_private_dir("default");
    let server = Server::bind(&site, "/", 0).await.unwrap();
    let address = server.address;
    tokio::spawn(server.run());

    assert_eq!(address.ip(), LOOPBACK);
    assert_eq!(get(LOOPBACK, address.port(), "/", "identity").body, HOME.as_bytes());
    if let Some(host) = lan::address() {
        assert!(TcpStream::connect((host, address.port())).is_err());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn responses_are_compressed_only_for_the_lan() {
    let (site, _) = site_and_private_dir("compression");
    let module = b"\0asm".repeat(100_000);
    fs::write(site.join("lab.wasm"), &module).unwrap();
    let lan_port = start(Audience::Lan, &site, "/").await.port();
    let local_port = start(Audience::ThisMachine, &site, "/").await.port();

    let response = get(LOOPBACK, lan_port, "/lab.wasm", "gzip, br");
    assert!(response.headers.contains("content-encoding: gzip"), "{}", response.headers);
    assert!(response.headers.contains("content-type: application/wasm"), "{}", response.headers);
    assert!(response.body.len() < module.len() / 10);

    let mut decompressed = Vec::new();
    GzDecoder::new(response.body.as_slice()).read_to_end(&mut decompressed).unwrap();
    assert_eq!(decompressed, module);

    assert_eq!(get(LOOPBACK, lan_port, "/lab.wasm", "identity").body, module);
    assert_eq!(get(LOOPBACK, local_port, "/lab.wasm", "gzip").body, module);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_printed_code_leads_to_the_site() {
    let (site, _) = site_and_private_dir("invitation");
    let address = start(Audience::Lan, &site, "/").await;
    let port = address.port();
    assert!(address.ip().is_unspecified());

    let output = Command::new(env!("CARGO_BIN_EXE_serve"))
        .args(["--print-address", &port.to_string()])
        .output()
        .unwrap();
    let printed = String::from_utf8(output.stderr).unwrap();
    let Some(host) = lan::address() else {
        assert!(printed.contains("network settings"), "{printed}");
        return;
    };

    let url = format!("http://{host}:{port}/");
    assert!(!host.is_loopback());
    assert!(printed.contains(&url), "{printed}");
    assert_eq!(scan(&printed, 0), url);
    assert_eq!(get(host, port, "/", "identity").body, HOME.as_bytes());
}

#[test]
fn the_code_scans_on_dark_and_light_terminals() {
    let url = "http://192.168.100.200:8080/";
    let printed = lan::invitation(url).unwrap();

    for background in [0, u8::MAX] {
        assert_eq!(scan(&printed, background), url);
    }
}

/// Decodes the QR code in `printed`, as shown by a terminal whose background has that brightness.
fn scan(printed: &str, background: u8) -> String {
    let lines: Vec<Vec<[u8; 2]>> = printed
        .lines()
        .filter_map(|line| line.strip_suffix("\x1b[0m"))
        .map(|line| line.split("\x1b[").skip(1).map(cell_brightness).collect())
        .collect();

    // The terminal's background surrounds the code.
    let margin = 2;
    let module = |x: usize, y: usize| {
        let row = y.checked_sub(margin)?;
        let cell = lines.get(row / 2)?.get(x.checked_sub(margin)?)?;
        Some(cell[row % 2])
    };
    let pixel =
        |x: usize, y: usize| module(x / MODULE_PIXELS, y / MODULE_PIXELS).unwrap_or(background);
    let size = 2 * (lines.len() + margin) * MODULE_PIXELS;
    let mut image = rqrr::PreparedImage::prepare_from_greyscale(size, size, pixel);

    let grids = image.detect_grids();
    assert_eq!(grids.len(), 1);
    grids[0].decode().unwrap().1
}

/// Returns the brightness of the upper and lower halves of a character and its color codes.
fn cell_brightness(cell: &str) -> [u8; 2] {
    let (colors, glyph) = cell.split_once('m').unwrap();
    let (background, text) = colors.strip_prefix("48;5;").unwrap().split_once(";38;5;").unwrap();
    let brightness = |color: &str| match color {
        "16" => 0,
        "231" => u8::MAX,
        _ => panic!("color {color} is neither black nor white in every theme"),
    };

    match glyph {
        " " => [brightness(background); 2],
        "▄" => [brightness(background), brightness(text)],
        _ => panic!("unexpected character {glyph}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_outside_the_site_can_be_read() {
    let (site, private) = site_and_private_dir("escapes");
    let secret = private.join("index.html");
    symlink(&secret, site.join("file-link")).unwrap();
    symlink(&secret, site.join("about/index.html")).unwrap();
    symlink("../site-private", site.join("dir-link")).unwrap();

    // Spaces are the only likely characters that a request line can't have.
    let absolute = secret.to_str().unwrap().replace(' ', "%20");
    let paths: &[&str] = &[
        "/../site-private/index.html",
        "/about/../../site-private/index.html",
        "/%2e%2e/site-private/index.html",
        "/%2E%2E%2Fsite-private%2Findex.html",
        "/%252e%252e/site-private/index.html",
        "/%252e%252e%252fsite-private%252findex.html",
        "/..\\site-private\\index.html",
        "/..%5csite-private%5cindex.html",
        &absolute,
        &format!("/{absolute}"),
        &format!("/{}", absolute.replace('/', "%2f")),
        "/file-link",
        "/about/",
        "/dir-link",
        "/dir-link/",
        "/dir-link/index.html",
    ];

    for audience in [Audience::ThisMachine, Audience::Lan] {
        for base in ["", "/a/b"] {
            let port = start(audience, &site, base).await.port();
            assert_eq!(get(LOOPBACK, port, &format!("{base}/"), "identity").body, HOME.as_bytes());

            for path in paths {
                let response = get(LOOPBACK, port, &format!("{base}{path}"), "identity");
                assert_eq!(response.status, 404, "{base}{path}");
                assert_eq!(response.body, NOT_FOUND.as_bytes(), "{base}{path}");
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn files_that_the_server_chooses_cannot_link_outside_the_site() {
    let (site, private) = site_and_private_dir("implicit");
    fs::remove_file(site.join("index.html")).unwrap();
    fs::remove_file(site.join("404.html")).unwrap();
    for name in ["index.html", "index.html.gz", "index.html.br", "404.html"] {
        symlink(private.join("index.html"), site.join(name)).unwrap();
    }

    for base in ["", "/a/b"] {
        let port = start(Audience::Lan, &site, base).await.port();
        for encoding in ["identity", "gzip", "br"] {
            let response = get(LOOPBACK, port, &format!("{base}/"), encoding);
            assert_eq!(response.status, 404, "{base}/ with {encoding}");
            assert_ne!(response.body, SECRET.as_bytes(), "{base}/ with {encoding}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_site_itself_can_be_behind_a_link() {
    let (site, private) = site_and_private_dir("linked");
    let link = private.join("link");
    symlink(&site, &link).unwrap();

    let port = start(Audience::ThisMachine, &link, "/").await.port();
    assert_eq!(get(LOOPBACK, port, "/", "identity").body, HOME.as_bytes());
}
