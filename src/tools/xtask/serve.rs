//! Serves the site locally, with or without rebuilding on change.

use std::fs;
use std::path::Path;

use anyhow::{Result, bail};
use hb_watch::Watcher;

use crate::bundles;
use crate::files::{self, root};
use crate::process::{Background, free_lan_port, free_port, join, shell, step};
use crate::scripts;
use crate::site::{self, Profile, native_tool};

/// The code that `make dev` watches.
const SOURCES: [&str; 3] = ["src", "index.html", "Cargo.toml"];

const FIRST_BUILD_NOTICE: &str = "\
The first build has two parts. On two cores:
  1. The prerenderer and the text take 3 to 12 minutes. You can start reading then.
  2. The labs' WebAssembly, and the tools that package it, take 4 to 12 more.
Later builds redo only what has changed.
";

/// Who can reach a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// Only programs on this machine.
    ThisMachine,
    /// Devices on every network that this machine is on.
    Lan,
}

impl Audience {
    /// Parses the value of the make variable `LAN`.
    pub fn from_lan(value: &str) -> Result<Self> {
        match value {
            "" | "0" => Ok(Self::ThisMachine),
            "1" => Ok(Self::Lan),
            _ => bail!("LAN must be 1 (serve the local network) or 0, not `{value}`"),
        }
    }
}

/// A running web server.
#[derive(Debug)]
pub struct Server {
    /// The site's root, with a trailing slash.
    pub url: String,
    port: u16,
    process: Background,
}

impl Server {
    /// Serves `dir` to this machine, on the first free port at or above `port`.
    pub fn start(dir: &Path, port: u16) -> Result<Self> {
        Self::start_for(Audience::ThisMachine, dir, port)
    }

    fn start_for(audience: Audience, dir: &Path, port: u16) -> Result<Self> {
        fs::create_dir_all(dir)?;
        let port = match audience {
            Audience::ThisMachine => free_port(port)?,
            Audience::Lan => free_lan_port(port)?,
        };

        let sh = shell()?;
        let lan = (audience == Audience::Lan).then_some("--lan");
        let serve = sh.cmd(native_tool("serve")).args(lan).arg(dir).arg(port.to_string());
        Ok(Self {
            url: format!("http://localhost:{port}/"),
            port,
            process: Background::listening(serve, port)?,
        })
    }

    /// Prints the address for other devices, and its QR code.
    fn print_lan_address(&self) -> Result<()> {
        let sh = shell()?;
        let print = sh.cmd(native_tool("serve")).arg("--print-address").arg(self.port.to_string());
        // If it can't find the address, it says what to do, and the server is still useful.
        Ok(print.quiet().ignore_status().run()?)
    }
}

/// Builds and serves the site until interrupted. On a first build, the text is served early.
pub fn serve(port: u16, audience: Audience) -> Result<()> {
    let mut server = start_with_text(Profile::Local, port, audience)?;
    site::build(Profile::Local)?;

    // After the build, whose output would scroll the QR code off the screen.
    if audience == Audience::Lan {
        server.print_lan_address()?;
    }
    eprintln!("The book is ready at {} (Ctrl-C to stop)", server.url);
    server.process.wait()
}

/// Serves the site and rebuilds it after every change.
///
/// This loop watches the code. The prerenderer watches `content/` and `style/` itself, which is
/// much faster than restarting it, and the pages reload when they change.
pub fn dev(port: u16) -> Result<()> {
    let server = start_with_text(Profile::Dev, port, Audience::ThisMachine)?;
    let site = Profile::Dev.site_dir();
    let mut watcher = Watcher::new(root(), &SOURCES)?;
    let sources = SOURCES.map(|path| root().join(path));
    let sh = shell()?;

    let mut built = None;
    let mut prerenderer = None;
    loop {
        let current = Some(files::fingerprint(&sources));
        if current == built {
            watcher.wait()?;
            continue;
        }
        built = current;

        let result =
            join(|| bundles::build(Profile::Dev), || site::build_native_tools(Profile::Dev));
        let assets = match result {
            Ok(assets) => assets,
            // Keep serving the last good build.
            Err(error) => {
                eprintln!("error: {error:#}");
                continue;
            }
        };

        drop(prerenderer.take());
        // Bundles have content hashes in their names, so old ones would accumulate.
        for old in files::wasm_files(&site)? {
            fs::remove_file(old)?;
        }
        files::copy_dir(&assets, &site)?;

        let watch = site::prerender(&sh, &site, Profile::Dev).arg("--watch");
        prerenderer = Some(Background::spawn(watch)?);
        eprintln!("Serving {} and watching for changes", server.url);
    }
}

/// Starts a server for the profile's site. If there is no site yet, writes a text-only one first.
fn start_with_text(profile: Profile, port: u16, audience: Audience) -> Result<Server> {
    let site = profile.site_dir();
    let is_first_build = !site.join("index.html").exists();
    if is_first_build {
        eprintln!("{FIRST_BUILD_NOTICE}");
    }

    site::build_native_tools(profile)?;
    let server = Server::start_for(audience, &site, port)?;
    if is_first_build {
        let write_text = || {
            let sh = shell()?;
            step("Prerendering the text", || Ok(site::prerender(&sh, &site, Profile::Dev).run()?))?;
            eprintln!("You can start reading at {}", server.url);
            eprintln!("The labs are still compiling. Pages reload when they are ready.");
            scripts::install(profile).map(drop)
        };
        // Prerendering and downloading leave cores idle.
        join(write_text, || bundles::compile(profile))?;
    }
    Ok(server)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_lan_1_serves_the_network() {
        assert_eq!(Audience::from_lan("").unwrap(), Audience::ThisMachine);
        assert_eq!(Audience::from_lan("0").unwrap(), Audience::ThisMachine);
        assert_eq!(Audience::from_lan("1").unwrap(), Audience::Lan);

        for value in ["no", "false", "true", "2", "01"] {
            assert!(Audience::from_lan(value).is_err(), "{value}");
        }
    }
}
