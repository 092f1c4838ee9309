//! Serves a directory, or prints the address at which other devices can reach it.

use std::process::ExitCode;

use hb_server::{Audience, Server, lan};

const USAGE: &str = "usage: serve [--lan] DIR PORT [/base/path], or serve --print-address PORT";

#[tokio::main]
async fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let result = match args[..] {
        ["--print-address", port] => print_address(port),
        ["--lan", ref rest @ ..] => serve(Audience::Lan, rest).await,
        _ => serve(Audience::ThisMachine, &args).await,
    };

    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("error: {message}");
            ExitCode::FAILURE
        }
    }
}

async fn serve(audience: Audience, args: &[&str]) -> Result<(), String> {
    let (dir, port, base) = match *args {
        [dir, port] => (dir, port, "/"),
        [dir, port, base] => (dir, port, base),
        _ => return Err(USAGE.to_owned()),
    };

    let server = Server::bind_for(audience, dir.as_ref(), base, parse_port(port)?).await?;
    server.run().await
}

fn print_address(port: &str) -> Result<(), String> {
    let port = parse_port(port)?;
    let address = lan::address().ok_or_else(|| {
        format!("cannot find this machine's address; look in its network settings, and add :{port}")
    })?;

    eprintln!("{}", lan::invitation(&format!("http://{address}:{port}/"))?);
    Ok(())
}

fn parse_port(port: &str) -> Result<u16, String> {
    port.parse().map_err(|error| format!("invalid port {port:?}: {error}\n{USAGE}"))
}
