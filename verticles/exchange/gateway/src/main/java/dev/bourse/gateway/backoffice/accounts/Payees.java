package dev.bourse.gateway.backoffice.accounts;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.User;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import dev.bourse.gateway.backoffice.store.DestinationStore.Destination;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Who is paid, and where. The exchange's journal has only the numbers of accounts and destinations, because every
 * reader gets it and nothing in it can be erased. Names and bank details are added here.
 */
final class Payees {
    /** Control characters, and those that reverse the direction of a text. */
    private static final Pattern NOT_SHOWN = Pattern.compile("[\\p{Cc}\\p{Cs}\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}]");

    private final FeatureContext gateway;
    private final DestinationStore destinations;

    Payees(FeatureContext gateway, DestinationStore destinations) {
        this.gateway = gateway;
        this.destinations = destinations;
    }

    /** The name of an account's owner, which is the firm for the accounts of a firm. The exchange's own has none. */
    Optional<String> legalName(int account) {
        ReadModel model = gateway.exchange().model();
        int firm = model.account(account)
                .map(known -> known.isFirm() ? known.id() : known.firm())
                .orElse(0);
        return firm != 0
                ? Optional.of(model.firms().get(firm).name())
                : gateway.users().ofAccount(account).flatMap(User::claim).map(AccountClaim::legalName);
    }

    /** Adds the legal name of an account to a document. */
    Api.Account named(Api.Account document, int account) {
        return document.legalName(legalName(account).orElse(null));
    }

    /** The documents of transfers with names and destinations. Without the database, they lack the destinations. */
    Future<List<Api.Transfer>> describe(List<Transfer> transfers) {
        // Read the states before the query, so that they still match the filter that selected these transfers.
        List<Api.Transfer> documents = transfers.stream()
                .map(transfer -> Documents.transfer(transfer)
                        .legalName(legalName(transfer.account()).orElse(null)))
                .toList();
        Set<Long> ids = transfers.stream()
                .map(transfer -> transfer.terms().destinationId())
                .filter(id -> id != 0)
                .collect(Collectors.toSet());
        return destinations.find(ids).recover(Payees::withoutDatabase).map(found -> {
            for (int i = 0; i < transfers.size(); i++) {
                Destination destination = found.get(transfers.get(i).terms().destinationId());
                if (destination != null
                        && destination.account() == transfers.get(i).account()) {
                    documents.get(i).destination(document(destination));
                }
            }
            return documents;
        });
    }

    private static Future<Map<Long, Destination>> withoutDatabase(Throwable failure) {
        return failure instanceof Problem ? Future.succeededFuture(Map.of()) : Future.failedFuture(failure);
    }

    /** The number of the destination that a new withdrawal names, or of the account's only one. */
    Future<Long> destinationId(int account, Body.Withdrawal body) {
        long named = body.destination().whole(1, Long.MAX_VALUE, 0);
        String reference = body.reference().clientId();
        return destinations.ofAccount(account).map(all -> {
            List<Long> fitting = all.stream()
                    .map(Destination::id)
                    .filter(id -> named == 0 || id == named)
                    .toList();
            if (fitting.size() == 1) {
                return fitting.getFirst();
            }
            // A repeated request gets its earlier transfer, even if the destinations have changed since.
            return gateway.exchange()
                    .model()
                    .transfers()
                    .find(account, reference)
                    .map(earlier -> earlier.terms().destinationId())
                    .filter(id -> id != 0 && (named == 0 || id == named))
                    .orElseThrow(() -> named == 0 ? missing(all.size()) : unknown(named, "destination"));
        });
    }

    private static Problem missing(int count) {
        String help = count == 0
                ? "Add one with POST /v1/destinations"
                : "The account has " + count + ", which GET /v1/destinations lists";
        return Problem.of(ErrorCode.MISSING_FIELD, "destination is missing. " + help)
                .field("destination");
    }

    static Problem unknown(long id, String field) {
        return Problem.of(
                        ErrorCode.UNKNOWN_DESTINATION,
                        "The account has no destination " + id + ". GET /v1/destinations lists them")
                .field(field);
    }

    static Api.Destination document(Destination destination) {
        return new Api.Destination()
                .id(String.valueOf(destination.id()))
                .label(destination.label())
                .type(destination.type())
                .address(destination.address())
                .creationTime(destination.createdMicros())
                .institution(unlessEmpty(destination.institution()));
    }

    /** A text of one line that another person reads, without the spaces around it. */
    static String line(Field field) {
        String text = field.text().strip();
        if (text.isEmpty() || NOT_SHOWN.matcher(text).find()) {
            throw field.invalid("a single line of visible text");
        }
        return text;
    }
}
