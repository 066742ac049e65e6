package dev.bourse.data.feed;

import dev.bourse.data.vendor.VendorFields;
import dev.bourse.files.record.InstrumentDirectory;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Tokens;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Tokens and parsers of the network feeds. */
final class NetworkFeeds {
    private NetworkFeeds() {}

    /** The tokens of {@code key}. Without tokens, an address that other machines can reach is a fault. */
    static Tokens tokens(Settings settings, String key, String addressKey, HostPort address) {
        Tokens tokens = Tokens.from(settings, key);
        if (tokens.isOpen() && !isLoopback(address.host())) {
            settings.fault(
                    addressKey,
                    "'" + address + "' can be reached from other machines, set tokens with --" + key
                            + "=vendor=token,... or listen on 127.0.0.1");
        }
        return tokens;
    }

    /**
     * A parser for ticks of known symbols. The feed itself adds unknown ones, since that must not block the event loop.
     */
    static VendorFields fields(RegistryInstruments instruments, TradingCalendar calendar) {
        InstrumentDirectory known = new InstrumentDirectory() {
            @Override
            public Optional<Instrument> find(String symbol) {
                return instruments.find(symbol);
            }

            @Override
            public Optional<Instrument> findOrAdd(InstrumentDraft draft) {
                return Optional.empty();
            }

            @Override
            public int version() {
                return instruments.version();
            }
        };
        SymbolCache symbols = new SymbolCache(known);
        return new VendorFields(symbols, calendar, LoggerFactory.getLogger(NetworkFeeds.class)::warn);
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return false;
        }
    }
}
