//! Tests that the site tolerates misconfigured hosts, and that no cache keeps a bad response.

use axum::body::Bytes;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE, LOCATION};
use axum::http::{HeaderValue, Response, StatusCode};
use serde_json::json;

use crate::support::offline::{self, offline_browser};
use crate::support::session::{Session, browser};
use crate::support::test_server::TestServer;
use crate::support::{lab, sample_pages, site, smoke};

type Fault = fn(&mut Response<Bytes>);

fn wrong_type(response: &mut Response<Bytes>) {
    let binary = HeaderValue::from_static("application/octet-stream");
    response.headers_mut().insert(CONTENT_TYPE, binary);
}

fn missing_type(response: &mut Response<Bytes>) {
    response.headers_mut().remove(CONTENT_TYPE);
}

fn truncated(response: &mut Response<Bytes>) {
    let half = response.body().len() / 2;
    response.body_mut().truncate(half);
}

fn captive_portal(response: &mut Response<Bytes>) {
    *response.body_mut() = "<html><h1>Sign in</h1></html>".into();
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("text/html"));
}

fn not_found(response: &mut Response<Bytes>) {
    captive_portal(response);
    *response.status_mut() = StatusCode::NOT_FOUND;
}

fn redirect(response: &mut Response<Bytes>) {
    *response.status_mut() = StatusCode::MOVED_PERMANENTLY;
    response.headers_mut().insert(LOCATION, HeaderValue::from_static("/about/"));
}

#[test]
fn wasm_loads_with_any_mime_type() {
    for fault in [wrong_type, missing_type] {
        let server = TestServer::new("/");
        server.set_fault(move |path, response| {
            if path.ends_with(".wasm") {
                fault(response);
            }
        });
        browser().with_base_url(server.url).run_test(|session| async move {
            smoke::use_every_bundle(&session).await;
            session.goto(&session.url(&sample_pages::embed("raft"))).await;
            session.find("[data-lab][data-ready]").await;
        });
    }
}

/// Puts a bad response, fresh for a year, in the HTTP cache for every bundle, stylesheet, and data
/// file that the smoke test uses.
async fn poison_http_cache(session: &Session, server: &TestServer, fault: Fault) {
    let mut files = vec![site::contents_file("search")];
    for dir in ["", "data/"] {
        for entry in std::fs::read_dir(site::dist().join(dir)).unwrap() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            let is_shared = dir.is_empty() && name.matches('-').count() == 1;
            let topics = [lab::NAME, "workbench", "labs-shared", &site::sample_chapter().card.slug];
            if is_shared || topics.iter().any(|topic| name.contains(topic)) {
                files.push(format!("{dir}{name}"));
            }
        }
    }

    session.goto(&session.url("/robots.txt")).await;
    server.set_fault(move |path, response| {
        if !path.ends_with('/') {
            fault(response);
        }
    });
    let fetch_all =
        "Promise.all(arguments[0].map(async file => { await (await fetch(file)).blob(); }))";
    session.eval_with(fetch_all, vec![json!(files)]).await;

    // The page's own retries fail too.
    session.goto(&session.url(&lab::page(lab::NAME))).await;
    session.goto("about:blank").await;
    server.repair();
}

/// Runs without a service worker, as on a first visit or over plain HTTP.
fn check_recovery(fault: Fault) {
    let server = TestServer::new("/");
    let builder = browser().with_base_url(server.url).allow_console_messages();
    builder.run_test(move |session| async move {
        poison_http_cache(&session, &server, fault).await;
        smoke::use_every_bundle(&session).await;
    });
}

#[test]
fn recovers_from_cached_wrong_type() {
    check_recovery(wrong_type);
}

#[test]
fn recovers_from_cached_truncated_body() {
    check_recovery(truncated);
}

#[test]
fn recovers_from_cached_captive_portal() {
    check_recovery(captive_portal);
}

#[test]
fn recovers_from_cached_404() {
    check_recovery(not_found);
}

#[test]
fn recovers_from_cached_redirect() {
    check_recovery(redirect);
}

#[test]
fn service_worker_never_saves_bad_responses() {
    let mut server = TestServer::new("/");
    offline_browser(server.url).run_test(|session| async move {
        poison_http_cache(&session, &server, truncated).await;
        session.open("/").await;
        offline::wait_until_saved(&session).await;

        server.set_fault(|path, response| {
            if !path.ends_with('/') {
                wrong_type(response);
            }
        });
        smoke::use_every_bundle(&session).await;

        server.stop();
        offline::clear_http_cache(&session).await;
        smoke::use_every_bundle(&session).await;
    });
}

#[test]
fn saved_page_replaces_bad_or_stalled_response() {
    let server = TestServer::new("/");
    offline_browser(server.url).run_test(|session| async move {
        session.open("/").await;
        offline::wait_until_saved(&session).await;
        for fault in [wrong_type, truncated, captive_portal, not_found] {
            offline::clear_http_cache(&session).await;
            server.set_fault(move |_, response| fault(response));
            session.open("/").await;
            session.find(".home").await;
        }
        server.stall("/");
        session.open("/").await;
    });
}

#[test]
fn saved_page_follows_redirect_to_another_origin() {
    let server = TestServer::new("/");
    offline_browser(server.url).run_test(|session| async move {
        session.open("/").await;
        offline::wait_until_saved(&session).await;
        offline::clear_http_cache(&session).await;
        let new_home = site::fresh_origin("/");
        server.set_fault(move |_, response| {
            redirect(response);
            response.headers_mut().insert(LOCATION, HeaderValue::from_static(new_home));
        });
        session.reload().await;
        assert_eq!(session.current_url().await, new_home);

        server.repair();
        session.open("/").await;
        assert_eq!(session.current_url().await, server.url);
    });
}

#[test]
fn saved_page_gives_way_to_sign_in_page() {
    for status in [StatusCode::UNAUTHORIZED, StatusCode::FORBIDDEN] {
        let server = TestServer::new("/");
        offline_browser(server.url).run_test(move |session| async move {
            session.open("/about/").await;
            offline::wait_until_saved(&session).await;
            server.set_fault(move |_, response| {
                captive_portal(response);
                *response.status_mut() = status;
            });

            session.press("/").await;
            session.wait_for_text(".load-failure", "your sign-in expired").await;
            session.click(".load-failure button").await;
            session.wait_for_text("h1", "Sign in").await;
        });
    }
}

#[test]
fn download_stops_when_the_sign_in_expires_and_resumes_after_it() {
    let server = TestServer::new("/");
    offline_browser(server.url).run_test(|session| async move {
        let sign_in_page = HeaderValue::from_static(site::fresh_origin("/"));
        for status in [StatusCode::FOUND, StatusCode::UNAUTHORIZED, StatusCode::FORBIDDEN] {
            session.open("/offline/").await;
            offline::wait_until_saved(&session).await;
            session.find(offline::DOWNLOAD).await;

            let location = sign_in_page.clone();
            server.set_fault(move |_, response| {
                captive_portal(response);
                *response.status_mut() = status;
                response.headers_mut().insert(LOCATION, location.clone());
            });
            session.click(offline::DOWNLOAD).await;
            session.wait_for_text(".offline .load-failure", "your sign-in expired").await;
            server.repair();
        }

        session.open("/offline/").await;
        offline::download_book(&session).await;
    });
}

#[test]
fn pages_reload_on_a_host_with_no_directory_index() {
    let server = TestServer::new("/");
    server.set_fault(|path, response| {
        if path.ends_with('/') {
            *response.status_mut() = StatusCode::FORBIDDEN;
            *response.body_mut() = "Access denied".into();
        }
    });
    offline_browser(server.url).run_test(|session| async move {
        session.open("/lab/raft/index.html").await;
        offline::wait_until_saved(&session).await;
        session.reload().await;
        session.find(".lab-mount[data-ready]").await;

        // This page isn't saved.
        session.open("/glossary/").await;
        session.find("main dt").await;
    });
}

#[test]
fn cached_page_with_deleted_bundle_recovers() {
    let server = TestServer::new("/");
    let builder = browser().with_base_url(server.url).allow_console_messages();
    builder.run_test(|session| async move {
        server.set_fault(|path, response| {
            if path == "/about/" {
                // The edit would invalidate the policy's script hash.
                let page = String::from_utf8_lossy(response.body())
                    .replace("Content-Security-Policy", "")
                    .replace("[\"page-", "[\"deleted-");
                *response.body_mut() = page.into();
                let fresh = HeaderValue::from_static("max-age=3600");
                response.headers_mut().insert(CACHE_CONTROL, fresh);
            }
        });
        session.goto(&session.url("/about/")).await;
        session.find(".unsupported[role=alert]").await;

        server.repair();
        session.goto(&session.url("/robots.txt")).await;
        session.goto(&session.url("/about/")).await;
        session.find("html[data-ready]").await;
    });
}

#[test]
fn corrupt_saved_files_are_replaced() {
    offline_browser(site::fresh_origin("/")).run_test(|session| async move {
        session.open("/").await;
        offline::wait_until_saved(&session).await;
        let corrupt = "caches.keys().then(async ([name]) => {
            const cache = await caches.open(name);
            for (const key of await cache.keys()) await cache.put(key, new Response('corrupt'));
        })";
        session.eval(corrupt).await;
        session.reload().await;
        lab::expect_labs_interactive(&session, "/").await;
    });
}
