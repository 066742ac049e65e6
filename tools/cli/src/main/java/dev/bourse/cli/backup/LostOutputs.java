package dev.bourse.cli.backup;

import dev.bourse.cli.backup.LossLists.Change;
import dev.bourse.cli.backup.LossLists.PricedQuantity;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.BalanceListener;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.ListingListener;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.OutputDecoder;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;

/** Lists the outputs that a journal has after a fork. Not thread-safe. */
final class LostOutputs implements ListingListener, BalanceListener, OutputConsumer, ExchangeStateVisitor {
    private static final Pattern ACCOUNT = Pattern.compile(" accountId=(\\d+)");

    /** Outputs that change nothing, or only repeat what another one says. */
    private static final Pattern UNLISTED =
            Pattern.compile("(Rejected|\\w+Previewed|BookHashed|Session\\w+|SnapshotMarked) .*");

    private final OutputDecoder decoder = new OutputDecoder(this);
    private final MessageText text = new MessageText();
    private final LossLists lists;
    private long sequence;
    private long time;
    private boolean listed;

    /** @param fork the last output that is kept */
    LostOutputs(LossLists lists, long fork) {
        this.lists = lists;
        sequence = fork;
    }

    @Override
    public void asset(int id, String symbol, int decimals) {
        lists.asset(id, symbol, decimals);
    }

    @Override
    public void instrument(ExchangeInstrument of) {
        lists.instrument(
                of.id(), of.symbol(), of.base(), of.quote(), new long[] {of.lotBaseUnits(), of.tickQuoteUnits()});
        lists.divisor(of.id(), 0, of.ticks().listed());
        of.ticks().changes().forEach(change -> lists.divisor(of.id(), change.output(), change.divisor()));
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        listed = false;
        decoder.decode(buffer, offset);
        String line = listed ? "" : text.text(buffer, offset);
        if (!listed && !UNLISTED.matcher(line).matches()) {
            Matcher account = ACCOUNT.matcher(line);
            lists.other(
                    change(account.find() ? Integer.parseInt(account.group(1)) : -1),
                    line.substring(0, line.indexOf(' ')),
                    line.replaceFirst("^.*? correlationId=\\S+ ?", ""));
        }
    }

    @Override
    public long number() {
        return sequence;
    }

    @Override
    public void onHeader(long number, long timeMicros) {
        sequence = number;
        time = timeMicros;
    }

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        lists.asset(event.assetId(), event.symbol(), event.decimals());
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        long[] units = {event.lotBaseUnits(), event.tickQuoteUnits()};
        lists.instrument(event.instrumentId(), event.symbol(), event.baseAssetId(), event.quoteAssetId(), units);
        lists.divisor(event.instrumentId(), 0, event.tickDivisor());
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        lists.divisor(event.instrumentId(), sequence, event.tickDivisor());
    }

    /** Listed as text. */
    @Override
    public void onActionChanged(ActionChangedDecoder event) {
        CorporateAction action = CorporateAction.of(event);
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            lists.rename(action.instrument(), action.terms().symbol(), action.renamesAsset());
        }
    }

    /** Listed as text, and added to the sums of the account. */
    @Override
    public void onBalanceAdjusted(BalanceAdjustedDecoder event) {
        lists.add(event.accountId(), event.assetId(), event.amount());
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        PricedQuantity deal = new PricedQuantity(
                event.instrumentId(), event.side() == Side.BUY, event.quantity(), event.price(), sequence);
        lists.order(change(event.accountId()), event.orderId(), deal);
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        listed = true;
    }

    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        listed = true;
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        PricedQuantity deal = new PricedQuantity(
                event.instrumentId(), event.side() == Side.BUY, event.quantity(), event.price(), sequence);
        lists.cancel(change(event.accountId()), event.orderId(), deal);
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        PricedQuantity deal = new PricedQuantity(
                event.instrumentId(), event.side() == Side.BUY, event.quantity(), event.price(), sequence);
        lists.execution(change(event.accountId()), event.matchId(), deal, event.value(), event.fee(), event.baseFee());
    }

    @Override
    public void onAllocated(AllocatedDecoder event) {
        PricedQuantity deal =
                new PricedQuantity(event.instrumentId(), event.side() == Side.BUY, event.quantity(), 0, sequence);
        lists.execution(change(event.accountId()), event.allocationId(), deal, event.value(), event.fee(), 0);
    }

    @Override
    public void onTransferChanged(TransferChangedDecoder event) {
        lists.transfer(
                change(event.accountId()),
                event.transferId(),
                event.assetId(),
                event.transferType() == TransferType.DEPOSIT ? event.amount() : -event.amount(),
                event.state().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                event.reference());
    }

    private Change change(int account) {
        listed = true;
        return new Change(sequence, time, account);
    }
}
