const PREFIX = '#invitation=';

/** The fields `invitation` and `user`, if an invitation link opened the page. */
export const invitation = location.hash.startsWith(PREFIX) ? new URLSearchParams(location.hash.slice(1)) : undefined;

if (invitation !== undefined) {
  history.replaceState(null, '', location.pathname + location.search);
}

// Pasting a link into an open tab changes only the hash.
addEventListener('hashchange', (event) => {
  if (location.hash.startsWith(PREFIX)) {
    event.stopImmediatePropagation();
    location.reload();
  }
});
