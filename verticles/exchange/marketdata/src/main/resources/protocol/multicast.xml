<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="dev.bourse.marketdata.protocol"
                   id="21"
                   version="2"
                   semanticVersion="0.1"
                   description="Market data by multicast: numbered events, snapshots, retransmission"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Precedes every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <type name="Symbol" primitiveType="char" length="16" characterEncoding="US-ASCII" description="Padded with zero bytes"/>
        <enum name="Side" encodingType="uint8">
            <validValue name="BUY">0</validValue>
            <validValue name="SELL">1</validValue>
        </enum>
        <enum name="Aggressor" encodingType="uint8">
            <validValue name="BUY" description="A buy order matched a resting sell order">0</validValue>
            <validValue name="SELL" description="A sell order matched a resting buy order">1</validValue>
            <validValue name="AUCTION" description="An auction matched two orders. No OrderAdded has announced a market order">2</validValue>
        </enum>
        <enum name="Flag" encodingType="uint8">
            <validValue name="NO">0</validValue>
            <validValue name="YES">1</validValue>
        </enum>
        <enum name="Phase" encodingType="uint8">
            <validValue name="PRE_OPEN" description="Orders are collected, not matched">0</validValue>
            <validValue name="OPENING_AUCTION" description="Orders are collected, with an indicative price">1</validValue>
            <validValue name="CONTINUOUS" description="Orders are matched on arrival">2</validValue>
            <validValue name="HALTED" description="Orders can only be cancelled">3</validValue>
            <validValue name="CLOSING_AUCTION" description="Orders are collected, with an indicative price">4</validValue>
            <validValue name="CLOSED" description="Orders can only be cancelled">5</validValue>
            <validValue name="VOLATILITY_AUCTION" description="Orders are collected for a while, with an indicative price, because a trade would have left the price band">6</validValue>
            <validValue name="REOPENING_AUCTION" description="Orders are collected for a while after a halt, with an indicative price">7</validValue>
        </enum>
    </types>
    <sbe:message name="Heartbeat" id="1" description="Sent each second. It reveals a broken connection and the loss of the last event">
        <field name="number" id="1" type="int64" description="Number of the last event"/>
        <field name="time" id="2" type="int64" description="Log time of the last output in microseconds"/>
        <field name="instruments" id="3" type="int32" description="Number of instruments in this sector"/>
        <field name="sectors" id="4" type="int32" description="Number of sectors, with sector 0"/>
        <field name="sectorsHash" id="5" type="int32" description="Equal for senders with the same sectors"/>
        <field name="sector" id="6" type="Symbol" description="Name of this sector"/>
        <field name="timeline" id="7" type="int32" description="Grows with each restore of the exchange. Discard all books and numbers then"/>
    </sbe:message>
    <sbe:message name="InstrumentListed" id="2" description="Event: an instrument was added in phase CLOSED">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="lotBaseUnits" id="4" type="int64" description="Smallest units of the base asset in one lot"/>
        <field name="tickQuoteUnits" id="5" type="int64" description="Smallest units of the quote asset for one lot at a price of one tick"/>
        <field name="instrumentId" id="6" type="int32" description="The instrument"/>
        <field name="baseDecimals" id="7" type="int32" description="Decimals of the base asset's unit"/>
        <field name="quoteDecimals" id="8" type="int32" description="Decimals of the quote asset's unit"/>
        <field name="symbol" id="9" type="Symbol" description="Name of the instrument"/>
        <field name="baseAsset" id="10" type="Symbol" description="Traded asset"/>
        <field name="quoteAsset" id="11" type="Symbol" description="Asset in which prices are paid"/>
        <field name="tickDivisor" id="34" type="int32" sinceVersion="2" description="Divides tickQuoteUnits, 1 or more"/>
    </sbe:message>
    <sbe:message name="PhaseSet" id="3" description="Event: the trading phase of an instrument changed">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="instrumentId" id="4" type="int32" description="The instrument"/>
        <field name="phase" id="5" type="Phase" description="The phase"/>
        <field name="byPriceBand" id="6" type="Flag" description="YES if a trade would have left the price band"/>
    </sbe:message>
    <sbe:message name="OrderAdded" id="4" description="Event: an order, or the next part of an iceberg, was added at the end of its price level">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="orderId" id="4" type="int64" description="The order. Its owner is not published"/>
        <field name="price" id="5" type="int64" description="Ticks"/>
        <field name="quantity" id="6" type="int64" description="Visible quantity in lots"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
        <field name="side" id="8" type="Side" description="Buy or sell"/>
    </sbe:message>
    <sbe:message name="OrderChanged" id="5" description="Event: the visible quantity of an order changed. The order kept its priority">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="orderId" id="4" type="int64" description="The order"/>
        <field name="quantity" id="5" type="int64" description="New visible quantity in lots"/>
        <field name="instrumentId" id="6" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="OrderDeleted" id="6" description="Event: an order was removed from the book">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="orderId" id="4" type="int64" description="The order"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="OrderExecuted" id="7" description="Event: a resting order traded. It is removed if no visible quantity remains">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="orderId" id="4" type="int64" description="The resting order"/>
        <field name="matchId" id="5" type="int64" description="Match id, the same for both sides of an auction match"/>
        <field name="price" id="6" type="int64" description="Ticks"/>
        <field name="quantity" id="7" type="int64" description="Lots"/>
        <field name="instrumentId" id="8" type="int32" description="The instrument"/>
        <field name="aggressor" id="9" type="Aggressor" description="Side of the incoming order"/>
        <field name="counts" id="10" type="Flag" description="YES if the event counts as a trade, NO for the first side of an auction match"/>
    </sbe:message>
    <sbe:message name="TradeRestated" id="39" sinceVersion="2" description="Event: an operator cancelled or corrected a trade. No book changes">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="matchId" id="4" type="int64" description="As in OrderExecuted"/>
        <field name="tradeTime" id="5" type="int64" description="Time of the match"/>
        <field name="oldPrice" id="6" type="int64" description="Ticks before this event"/>
        <field name="oldQuantity" id="7" type="int64" description="Lots before this event"/>
        <field name="price" id="8" type="int64" description="Ticks from now on, 0 if the trade is cancelled"/>
        <field name="quantity" id="9" type="int64" description="Lots from now on, 0 if the trade is cancelled"/>
        <field name="instrumentId" id="10" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="AuctionEnded" id="8" description="Event: an auction ended with one price. Its executions came before">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="price" id="4" type="int64" description="Ticks, 0 if no orders matched"/>
        <field name="quantity" id="5" type="int64" description="Traded lots"/>
        <field name="instrumentId" id="6" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="DayClosed" id="9" description="Event: the trading day of all instruments ended">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
    </sbe:message>
    <sbe:message name="TicksRefined" id="34" sinceVersion="2" description="Event: the ticks of an instrument became finer. Multiply all prices that you have of it by the factor">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="instrumentId" id="4" type="int32" description="The instrument"/>
        <field name="tickDivisor" id="5" type="int32" description="Divides tickQuoteUnits from now on"/>
        <field name="factor" id="6" type="int32" description="New ticks in an earlier one"/>
    </sbe:message>
    <sbe:message name="PricesAdjusted" id="16" sinceVersion="2" description="Event: a split or a dividend takes effect. The orders that it changes are deleted and added again next">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="priceCut" id="4" type="int64" description="Ticks by which a dividend lowers prices, 0 for a split"/>
        <field name="newShares" id="5" type="int32" description="New shares for oldShares, 1 for a dividend"/>
        <field name="oldShares" id="6" type="int32" description="1 for a dividend"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="SymbolChanged" id="17" sinceVersion="2" description="Event: an instrument has another symbol. It stays in the sector of its first one">
        <field name="number" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="previous" id="2" type="int64" description="Number of the previous event, 0 for none"/>
        <field name="time" id="3" type="int64" description="Microseconds"/>
        <field name="instrumentId" id="4" type="int32" description="The instrument"/>
        <field name="symbol" id="5" type="Symbol" description="New name of the instrument"/>
        <field name="baseAsset" id="6" type="Symbol" description="Present name of the traded asset"/>
    </sbe:message>
    <sbe:message name="AuctionIndicated" id="10" description="The result that an auction would have if it ended now. This message is no event and may be lost">
        <field name="number" id="1" type="int64" description="It includes all events up to this number"/>
        <field name="price" id="2" type="int64" description="Ticks"/>
        <field name="volume" id="3" type="int64" description="Lots that would trade"/>
        <field name="surplus" id="4" type="int64" description="Lots that would remain: positive for buy orders, negative for sell orders"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="SnapshotStarted" id="20" description="Start of the snapshot of an instrument's book. Its orders follow, best price level first and oldest order first">
        <field name="number" id="1" type="int64" description="It includes all events up to this number"/>
        <field name="time" id="2" type="int64" description="Log time of the snapshot in microseconds"/>
        <field name="lotBaseUnits" id="3" type="int64" description="Smallest units of the base asset in one lot"/>
        <field name="tickQuoteUnits" id="4" type="int64" description="Smallest units of the quote asset for one lot at a price of one tick"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="baseDecimals" id="6" type="int32" description="Decimals of the base asset's unit"/>
        <field name="quoteDecimals" id="7" type="int32" description="Decimals of the quote asset's unit"/>
        <field name="orders" id="8" type="int32" description="Number of orders that follow"/>
        <field name="instruments" id="9" type="int32" description="Number of instruments in this sector"/>
        <field name="symbol" id="10" type="Symbol" description="Name of the instrument"/>
        <field name="baseAsset" id="11" type="Symbol" description="Traded asset"/>
        <field name="quoteAsset" id="12" type="Symbol" description="Asset in which prices are paid"/>
        <field name="phase" id="13" type="Phase" description="Trading phase"/>
        <field name="tickDivisor" id="34" type="int32" sinceVersion="2" description="Divides tickQuoteUnits, 1 or more"/>
    </sbe:message>
    <sbe:message name="SnapshotOrder" id="21" description="An order of the snapshot">
        <field name="number" id="1" type="int64" description="As in SnapshotStarted"/>
        <field name="orderId" id="2" type="int64" description="The order"/>
        <field name="price" id="3" type="int64" description="Ticks"/>
        <field name="quantity" id="4" type="int64" description="Visible quantity in lots"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="place" id="6" type="int32" description="Position of the order in the snapshot, from 0"/>
        <field name="side" id="7" type="Side" description="Buy or sell"/>
    </sbe:message>
    <sbe:message name="SnapshotEnded" id="22" description="End of the snapshot">
        <field name="number" id="1" type="int64" description="As in SnapshotStarted"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="orders" id="3" type="int32" description="Number of orders in the snapshot"/>
    </sbe:message>
    <sbe:message name="RetransmitRequest" id="30" description="A receiver requests missing events">
        <field name="after" id="1" type="int64" description="Number of the last event before the gap"/>
        <field name="until" id="2" type="int64" description="Number of the last missing event"/>
        <field name="sector" id="3" type="int32" description="Number of the sector"/>
    </sbe:message>
    <sbe:message name="RetransmitRefused" id="31" description="The requested events are no longer available. The receiver must use the other sender or the snapshots">
        <field name="after" id="1" type="int64" description="As in the request"/>
        <field name="oldest" id="2" type="int64" description="Number of the oldest available event, 0 for none"/>
    </sbe:message>
    <sbe:message name="NothingMissed" id="32" description="The requested numbers have no events in this sector. The receiver continues after them">
        <field name="after" id="1" type="int64" description="As in the request"/>
        <field name="until" id="2" type="int64" description="As in the request"/>
    </sbe:message>
</sbe:messageSchema>
