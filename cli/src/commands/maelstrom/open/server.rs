//! Serves files from memory to this machine. No request reaches the file system.
//!
//! A random folder in the address keeps out whoever has not been given it. The check of `Host` keeps out a foreign site whose
//! name resolves to 127.0.0.1.

use super::files::{Files, PAGE};
use oxhttp::Server;
use oxhttp::model::{Body, Method, Request, Response, StatusCode, header};
use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;

/// How many free ports are tried. OxHTTP takes a port's number and not a socket, so another program can take the port first.
const PORTS_MAX: usize = 10;
const CONNECTIONS_MAX: usize = 128;
const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

/// Serves the files until the process ends. Returns the page's address.
pub(super) fn start(files: Files) -> io::Result<String> {
    let mut secret = [0; 16];
    getrandom::fill(&mut secret).map_err(|error| io::Error::other(error.to_string()))?;
    let served = Arc::new(Served { folder: format!("/{:032x}/", u128::from_le_bytes(secret)), files });
    for _ in 0..PORTS_MAX {
        let socket = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
        let own = served.clone();
        let server = Server::new(move |request| own.respond(request)).bind(socket);
        match server.with_max_concurrent_connections(CONNECTIONS_MAX).spawn() {
            Err(error) if error.kind() == ErrorKind::AddrInUse => {}
            result => return result.map(|_| format!("http://{socket}{}", served.folder)),
        }
    }
    Err(ErrorKind::AddrInUse.into())
}

struct Served {
    /// The path of the page, with a slash at each end.
    folder: String,
    files: Files,
}

impl Served {
    fn respond(&self, request: &Request<Body>) -> Response<Body> {
        let (status, content_type, bytes) = match self.file(request) {
            Ok((name, bytes)) => (StatusCode::OK, content_type(name), bytes.clone()),
            Err(status) => (status, PLAIN_TEXT, vec![]),
        };
        Response::builder()
            .status(status)
            .header(header::CONTENT_TYPE, content_type)
            .header(header::ALLOW, "GET")
            .header(header::CACHE_CONTROL, "no-store")
            .header(header::REFERRER_POLICY, "no-referrer")
            .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
            .body(bytes.into())
            .expect("the headers are valid")
    }

    fn file(&self, request: &Request<Body>) -> Result<(&String, &Vec<u8>), StatusCode> {
        // The port is not compared, because a tunnel may change it.
        let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok()?.split(':').next());
        if !matches!(host, Some("127.0.0.1" | "localhost")) {
            return Err(StatusCode::FORBIDDEN);
        }
        if request.method() != Method::GET {
            return Err(StatusCode::METHOD_NOT_ALLOWED);
        }
        let name = request.uri().path().strip_prefix(&self.folder).ok_or(StatusCode::NOT_FOUND)?;
        self.files.get_key_value(if name.is_empty() { PAGE } else { name }).ok_or(StatusCode::NOT_FOUND)
    }
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css",
        Some("js") => "text/javascript",
        Some("wasm") => "application/wasm",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("woff2") => "font/woff2",
        Some("md" | "txt") => PLAIN_TEXT,
        _ => "application/octet-stream",
    }
}
