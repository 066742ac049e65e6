package dev.bourse.fix.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.fix.message.RequestTags;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketModel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.MDReqRejReason;
import quickfix.field.NoRelatedSym;
import quickfix.field.SecurityListRequestType;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.TradingSessionID;

/**
 * The requests and subscriptions of one connection. Its streams take turns, so that a busy instrument cannot starve the
 * others of a slow client. One thread.
 */
public final class MarketSubscriptions {
    /** The values of MsgType that {@link #request} takes. */
    public static final Set<String> REQUEST_TYPES =
            Stream.of(MarketRequestType.values()).map(type -> type.requestType).collect(Collectors.toUnmodifiableSet());

    static final int MAX_STREAMS = 1_000;
    private static final int MAX_ID_LENGTH = 64;

    private final MarketSubscriber subscriber;
    private final Deque<Turn> turns = new ArrayDeque<>();

    private record Turn(MarketRequestType type, String id, MarketStream stream, boolean subscribed) {
        boolean isSubscription(MarketRequestType otherType, String otherId) {
            return subscribed && type == otherType && id.equals(otherId);
        }
    }

    public MarketSubscriptions(MarketSubscriber subscriber) {
        this.subscriber = subscriber;
    }

    /** Throws a {@code Problem} that names a field which {@link #request} would not obey. Any thread can call it. */
    public static void refuseOtherFields(Message request) throws FieldNotFound {
        MarketRequestType type = MarketRequestType.of(request).orElseThrow();
        RequestTags.refuseOthers(request.getHeader(), request, type.obeyed());
        if (type == MarketRequestType.SECURITY_LIST
                && request.getInt(SecurityListRequestType.FIELD) == SecurityListRequestType.ALL_SECURITIES) {
            RequestTags.refuseSymbol(request);
        }
    }

    /** Accepts or rejects a request as a whole. It must be valid by the dictionary. {@link #publish} sends the data. */
    public void request(Message request, MarketModel market) {
        MarketRequestType type = MarketRequestType.of(request).orElseThrow();
        try {
            accept(type, request, market);
        } catch (MarketRequestException rejected) {
            subscriber.send(type.rejection(request, rejected));
        } catch (FieldNotFound missing) {
            subscriber.send(type.rejection(request, unsupported("tag " + missing.field + " is missing")));
        } catch (FieldException malformed) {
            subscriber.send(type.rejection(request, unsupported("tag " + malformed.getField() + " is malformed")));
        }
    }

    /**
     * Sends the updates that the client has not received yet.
     *
     * @return false if the connection was full before all streams had their turn
     */
    public boolean publish(MarketModel market) {
        for (int left = turns.size(); left > 0; left--) {
            if (subscriber.isFull()) {
                return false;
            }
            Turn turn = turns.removeFirst();
            Optional<Message> next;
            do {
                next = turn.stream().next(market);
                next.ifPresent(subscriber::send);
            } while (turn.subscribed() && next.isPresent() && !subscriber.isFull());
            if (turn.subscribed()) {
                turns.addLast(turn);
            }
        }
        return true;
    }

    private void accept(MarketRequestType type, Message request, MarketModel market) throws FieldNotFound {
        String id = type.id(request);
        if (id.length() > MAX_ID_LENGTH) {
            throw unsupported("the ID must have at most " + MAX_ID_LENGTH + " characters, but has " + id.length());
        }
        char action = request.isSetField(SubscriptionRequestType.FIELD)
                ? request.getChar(SubscriptionRequestType.FIELD)
                : SubscriptionRequestType.SNAPSHOT;
        if (action == SubscriptionRequestType.DISABLE_PREVIOUS_SNAPSHOT_UPDATE_REQUEST) {
            if (!turns.removeIf(turn -> turn.isSubscription(type, id))) {
                throw unsupported("no subscription has ID " + id);
            }
            return;
        }
        if (turns.stream().anyMatch(turn -> turn.isSubscription(type, id))) {
            throw new MarketRequestException(
                    MDReqRejReason.DUPLICATE_MDREQID, "a subscription with ID " + id + " already exists");
        }
        boolean subscribed = action != SubscriptionRequestType.SNAPSHOT;
        List<MarketStream> streams = switch (type) {
            case MARKET_DATA -> books(request, market);
            case SECURITY_LIST ->
                SecurityFragments.of(id, securities(request, subscribed, market), subscriber.isFix50());
            case SECURITY_STATUS -> List.of(StatusStream.ofInstrument(id, instrument(request, market)));
            case SESSION_STATUS -> List.of(sessionStatus(id, request));
        };
        int total = turns.size() + streams.size();
        if (total > MAX_STREAMS) {
            throw new MarketRequestException(
                    MDReqRejReason.INSUFFICIENT_BANDWIDTH,
                    "the session would have " + total + " subscriptions, but the limit is " + MAX_STREAMS);
        }
        streams.forEach(stream -> turns.addLast(new Turn(type, id, stream, subscribed)));
    }

    private List<MarketStream> books(Message request, MarketModel market) throws FieldNotFound {
        BookRequest selection = BookRequest.of(request);
        Set<Integer> instruments = new LinkedHashSet<>();
        for (Group related : request.getGroups(NoRelatedSym.FIELD)) {
            instruments.add(instrument(related, market).id());
        }
        if (instruments.isEmpty()) {
            throw new MarketRequestException(
                    MDReqRejReason.UNKNOWN_SYMBOL, "NoRelatedSym(146) must be 1 or more, but is 0");
        }
        return instruments.stream()
                .<MarketStream>map(id -> new RefreshStream(selection, id, subscriber))
                .toList();
    }

    private static List<InstrumentDefinition> securities(Message request, boolean subscribed, MarketModel market)
            throws FieldNotFound {
        if (subscribed) {
            throw unsupported("SubscriptionRequestType(263) must be 0, but is 1");
        }
        if (market.instruments().isEmpty()) {
            throw new MarketRequestException(MDReqRejReason.UNKNOWN_SYMBOL, "the exchange has no instruments");
        }
        int selection = request.getInt(SecurityListRequestType.FIELD);
        return switch (selection) {
            case SecurityListRequestType.SYMBOL -> List.of(instrument(request, market));
            case SecurityListRequestType.ALL_SECURITIES ->
                market.instruments().stream().map(InstrumentMarket::definition).toList();
            default -> throw unsupported("SecurityListRequestType(559) must be 0 or 4, but is " + selection);
        };
    }

    private static MarketStream sessionStatus(String id, Message request) {
        String session = request.getOptionalString(TradingSessionID.FIELD).orElse(StatusStream.DAY);
        if (!session.equals(StatusStream.DAY)) {
            throw unsupported("TradingSessionID(336) must be " + StatusStream.DAY + ", but is " + session);
        }
        return StatusStream.ofMarket(id);
    }

    private static InstrumentDefinition instrument(FieldMap fields, MarketModel market) throws FieldNotFound {
        String symbol = fields.getString(Symbol.FIELD);
        return market.instrument(symbol)
                .orElseThrow(() -> new MarketRequestException(
                        MDReqRejReason.UNKNOWN_SYMBOL, "Symbol(55) must be in the SecurityList, but is " + symbol))
                .definition();
    }

    private static MarketRequestException unsupported(String text) {
        return new MarketRequestException(MDReqRejReason.UNSUPPORTED_SUBSCRIPTIONREQUESTTYPE, text);
    }
}
