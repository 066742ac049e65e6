package dev.bourse.fix.session;

import dev.bourse.admin.AdminOptions;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import java.time.Duration;

/**
 * The options of the FIX gateway.
 *
 * @param address {@code fix.host}, {@code fix.port}: address to listen on
 * @param compId {@code fix.comp-id}: the TargetCompID of clients. Drop copy sessions add {@code -DROP}
 * @param requestLifetime {@code fix.request-lifetime}: older orders are no longer sent to the exchange
 * @param cancelTimeout {@code fix.cancel-timeout}: cancel on disconnect takes this long if the process dies
 * @param retention {@code fix.retention}: how long messages can be sent again
 * @param calendar {@code calendar}: says when an ExpireDate ends
 */
public record FixOptions(
        HostPort address,
        String compId,
        Duration requestLifetime,
        Duration cancelTimeout,
        Duration retention,
        TradingCalendar calendar) {
    /** Reads the options. A value that is not allowed becomes a fault of the settings. */
    public static FixOptions from(Settings settings) {
        HostPort address = settings.listener("fix.host", "fix.port", 9878);
        AdminOptions.requireTls(settings, "fix.host", address.host());
        String compId = settings.text("fix.comp-id", "BOURSE");
        if (!compId.matches("[A-Za-z0-9._-]{1,32}")) {
            settings.fault("fix.comp-id", "'" + compId + "' is not 1 to 32 letters, digits, '.', '_' and '-'");
        }
        return new FixOptions(
                address,
                compId,
                settings.duration("fix.request-lifetime", "30s", "1s", "1h"),
                settings.duration("fix.cancel-timeout", "10s", "3s", "10m"),
                settings.duration("fix.retention", "7d", "1h", "366d"),
                CalendarOptions.from(settings).calendar());
    }
}
