package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import dev.bourse.gateway.backoffice.store.DestinationStore.Destination;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Registers where withdrawals may go. Only a session can add a destination, so a stolen API key can only send money to
 * its owner.
 */
final class DestinationCalls {
    private static final Pattern IBAN = Pattern.compile("[A-Z]{2}\\d{2}[A-Z0-9]{11,30}");

    private final FeatureContext gateway;
    private final DestinationStore store;
    private final SecureRandom random = new SecureRandom();

    DestinationCalls(FeatureContext gateway, DestinationStore store) {
        this.gateway = gateway;
        this.store = store;
    }

    void addTo(Calls calls) {
        calls.put(Call.DESTINATIONS, request -> gateway.exchange().caughtUp().compose(caughtUp -> list(request)))
                .put(
                        Call.ADD_DESTINATION,
                        request -> gateway.exchange().caughtUp().compose(caughtUp -> add(request)))
                .put(Call.REMOVE_DESTINATION, this::remove);
    }

    private Future<Reply> list(Request request) {
        boolean ofExchange = request.principal().role() != Role.TRADER
                && request.parameters().account().intOr(0) == 0;
        int account = ofExchange
                ? Accounts.EXCHANGE
                : gateway.accounts()
                        .readSingle(request.principal(), request.parameters())
                        .id();
        return store.ofAccount(account)
                .map(all -> Reply.ok(new Api.Destinations()
                        .destinations(all.stream().map(Payees::document).toList())));
    }

    /** The same destination again is no error, so the call can be repeated. */
    private Future<Reply> add(Request request) {
        int account = owner(request);
        if (account != Accounts.EXCHANGE) {
            requireVerified(gateway.accounts().account(account));
        }
        Destination added = read(new Body.NewDestination(request.body()), account);
        return store.ofAccount(account)
                .compose(all -> all.stream()
                        .filter(known -> terms(known).equals(terms(added)))
                        .findFirst()
                        .map(known -> Future.succeededFuture(Reply.ok(Payees.document(known))))
                        .orElseGet(() -> store.add(added).map(stored -> {
                            if (!stored) {
                                throw Problem.of(ErrorCode.MAX_DESTINATIONS);
                            }
                            return Reply.created(Payees.document(added));
                        })));
    }

    private Future<Reply> remove(Request request) {
        long id = request.parameters().id().positive();
        return store.remove(owner(request), id).map(known -> {
            if (!known) {
                throw Payees.unknown(id, "id");
            }
            return Reply.ok(new Api.RemovedDestination().id(String.valueOf(id)));
        });
    }

    /** An operator can only change the destinations of the exchange's fee account, never those of a customer. */
    private int owner(Request request) {
        if (request.principal().role() == Role.TRADER) {
            return gateway.accounts().named(request, Fields.ABSENT, FirmRight.TRANSFER);
        }
        if (request.parameters().account().intOr(0) != Accounts.EXCHANGE) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Operators can only change the destinations of account 0")
                    .field("account");
        }
        return Accounts.EXCHANGE;
    }

    private static void requireVerified(Account account) {
        if (account.isFirm()) {
            throw Rejections.problem(RejectReason.ACCOUNT_IS_FIRM);
        }
        if (account.isClosed() || account.kyc() != Kyc.VERIFIED) {
            throw Rejections.problem(
                    account.isClosed() ? RejectReason.ACCOUNT_CLOSED : RejectReason.ACCOUNT_NOT_VERIFIED);
        }
    }

    private Destination read(Body.NewDestination body, int account) {
        String type = body.type().string();
        String address = Payees.line(body.address());
        if (type.equals("iban")) {
            address = address.replace(" ", "").toUpperCase(Locale.ROOT);
            if (!isIban(address)) {
                throw body.address().invalid("an IBAN with valid check digits");
            }
        }
        return new Destination(
                random.nextLong(1, 1L << 53),
                account,
                Payees.line(body.label()),
                type,
                address,
                body.institution().isPresent() ? Payees.line(body.institution()) : "",
                gateway.clock().micros());
    }

    private static List<String> terms(Destination of) {
        return List.of(of.label(), of.type(), of.address(), of.institution());
    }

    /** ISO 13616: with its first four characters at the end and letters as 10 to 35, it leaves 1 when divided by 97. */
    private static boolean isIban(String text) {
        return IBAN.matcher(text).matches()
                && (text.substring(4) + text.substring(0, 4))
                                .chars()
                                .map(character -> Character.digit(character, Character.MAX_RADIX))
                                .reduce(0, (rest, value) -> (rest * (value < 10 ? 10 : 100) + value) % 97)
                        == 1;
    }
}
