package dev.bourse.platform.management;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.InstrumentDocument;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.NoSuchElementException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls that list, add and remove instruments. */
final class InstrumentAdmin {
    private static final Logger LOG = LoggerFactory.getLogger(InstrumentAdmin.class);

    private final InstrumentRegistry registry;

    InstrumentAdmin(InstrumentRegistry registry) {
        this.registry = registry;
    }

    void addTo(Operations operations) {
        operations
                .put("clusterInstruments", this::list)
                .put("addClusterInstrument", this::add)
                .put("removeClusterInstrument", this::remove);
    }

    private Future<Reply> list(ApiRequest request) {
        List<Instrument> all = List.copyOf(registry.universe().instruments());
        return Future.succeededFuture(Reply.ok(InstrumentDocument.page(request, all.size(), all::get)));
    }

    private Future<Reply> add(ApiRequest request) {
        InstrumentDraft draft;
        try {
            draft = draft(new Body.NewClusterInstrument(Fields.of(request.body())));
        } catch (IllegalArgumentException wrong) {
            throw problem(ErrorCode.INVALID_FIELD, wrong);
        }
        return registry.add(draft)
                .onSuccess(added -> LOG.info("added instrument {} with ID {}", added.symbol(), added.id()))
                .map(added -> Reply.created(InstrumentDocument.of(added)))
                .recover(failure -> Future.failedFuture(
                        failure instanceof IllegalArgumentException
                                ? problem(ErrorCode.INSTRUMENT_EXISTS, failure)
                                : failure));
    }

    private Future<Reply> remove(ApiRequest request) {
        return registry.remove(request.required(Parameters.SYMBOL))
                .onSuccess(removed -> LOG.info("removed instrument {} with ID {}", removed.symbol(), removed.id()))
                .map(removed -> Reply.NOTHING)
                .recover(failure -> Future.failedFuture(
                        failure instanceof NoSuchElementException
                                ? problem(ErrorCode.UNKNOWN_INSTRUMENT, failure)
                                : failure));
    }

    /** These failures always concern the symbol. */
    private static Problem problem(ErrorCode code, Throwable failure) {
        return Problem.of(code, String.valueOf(failure.getMessage())).field("symbol");
    }

    /** The instrument gets as many decimals as its tick size and lot size are written with. */
    private static InstrumentDraft draft(Body.NewClusterInstrument body) {
        BigDecimal tick = decimal(body.tickSize(), "0.01");
        BigDecimal lot = decimal(body.lotSize(), "1");
        int priceDecimals = Math.clamp(tick.scale(), 0, Decimals.MAX_DECIMALS);
        int sizeDecimals = Math.clamp(lot.scale(), 0, Decimals.MAX_DECIMALS);
        return new InstrumentDraft(
                body.symbol().string(),
                priceDecimals,
                sizeDecimals,
                units("tickSize", tick, priceDecimals),
                units("lotSize", lot, sizeDecimals),
                units("referencePrice", decimal(body.referencePrice(), "0"), priceDecimals));
    }

    private static BigDecimal decimal(Field field, String fallback) {
        return new BigDecimal(field.optional().orElse(fallback));
    }

    private static long units(String field, BigDecimal value, int decimals) {
        try {
            return value.scaleByPowerOfTen(decimals).longValueExact();
        } catch (ArithmeticException unfit) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "%s must have at most 18 digits with %d decimals, but is %s"
                                    .formatted(field, decimals, value))
                    .field(field);
        }
    }
}
