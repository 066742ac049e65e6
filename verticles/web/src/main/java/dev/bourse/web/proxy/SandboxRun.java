package dev.bourse.web.proxy;

import dev.bourse.platform.time.Clock;

/**
 * The market of a sandbox, from one reset or restore to the next. Its time may stand still, so old prices are not an
 * error.
 *
 * @param id differs from that of every other run, so that a page notices when its data belongs to an earlier run
 * @param clock the market's time
 */
public record SandboxRun(String id, Clock clock) {}
