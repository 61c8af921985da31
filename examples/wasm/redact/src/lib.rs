//! Replaces mail addresses, API keys and IBANs in the bodies of requests.

use std::sync::LazyLock;

use proxy_wasm::traits::{Context, HttpContext};
use proxy_wasm::types::{Action, LogLevel};
use regex::bytes::Regex;

const MAIL_ADDRESS: &str = r"[\w.+-]+@[\w-]+(\.[\w-]+)+";
const API_KEY: &str = r"sk-[\w-]{20,}";
const IBAN: &str = r"[A-Z]{2}\d{2}\w{11,30}";

/// Each instance compiles this for its first request, which takes longer than the default limit of a callback.
/// JSON escapes such as `\n` are matched first and kept, so that their letter does not become part of an address.
static PRIVATE: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = format!(r"(?<escape>\\u[[:xdigit:]]{{4}}|\\.)|{MAIL_ADDRESS}|{API_KEY}|{IBAN}");
    Regex::new(&pattern).expect("the patterns are valid")
});

proxy_wasm::main! {{
    // With a level, the SDK also logs the message of a panic.
    proxy_wasm::set_log_level(LogLevel::Info);
    proxy_wasm::set_http_context(|_, _| Box::new(Redact));
}}

struct Redact;

impl Context for Redact {}

impl HttpContext for Redact {
    fn on_http_request_body(&mut self, size: usize, is_last: bool) -> Action {
        if !is_last {
            return Action::Pause;
        }
        let body = self.get_http_request_body(0, size).unwrap_or_default();
        let redacted = PRIVATE.replace_all(&body, |found: &regex::bytes::Captures| {
            found
                .name("escape")
                .map_or(&b"REDACTED"[..], |escape| escape.as_bytes())
                .to_vec()
        });
        self.set_http_request_body(0, size, &redacted);
        Action::Continue
    }
}
