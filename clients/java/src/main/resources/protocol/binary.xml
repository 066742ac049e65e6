<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="dev.bourse.client.protocol"
                   id="22"
                   version="1"
                   semanticVersion="0.1"
                   description="Order entry over TCP: requests, responses and sequenced events"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Precedes every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <type name="Symbol" primitiveType="char" length="16" characterEncoding="US-ASCII" description="Padded with zero bytes"/>
        <type name="FreeText" primitiveType="char" length="36" characterEncoding="US-ASCII" description="Padded with zero bytes"/>
        <type name="Text64" primitiveType="char" length="64" characterEncoding="US-ASCII" description="Padded with zero bytes"/>
        <type name="Text256" primitiveType="char" length="256" characterEncoding="US-ASCII" description="Padded with zero bytes"/>
        <type name="TickColumn" primitiveType="int64" length="20" description="A number for each price range, followed by zeros"/>
        <enum name="Flag" encodingType="uint8">
            <validValue name="NO">0</validValue>
            <validValue name="YES">1</validValue>
        </enum>
        <enum name="Side" encodingType="uint8">
            <validValue name="BUY">1</validValue>
            <validValue name="SELL">2</validValue>
        </enum>
        <enum name="OrderType" encodingType="uint8">
            <validValue name="LIMIT" description="Trades at its price or better">1</validValue>
            <validValue name="MARKET" description="Trades at any price inside the collar">2</validValue>
            <validValue name="STOP" description="Becomes a market order at its stop price">3</validValue>
            <validValue name="STOP_LIMIT" description="Becomes a limit order at its stop price">4</validValue>
            <validValue name="OCO" description="A limit order and a stop order, of which one cancels the other">5</validValue>
        </enum>
        <enum name="TimeInForce" encodingType="uint8">
            <validValue name="DEFAULT" description="IOC for market and stop orders, otherwise GTC">0</validValue>
            <validValue name="GTC" description="Until cancelled">1</validValue>
            <validValue name="DAY" description="Until the day ends">2</validValue>
            <validValue name="GTD" description="Until expireTime">3</validValue>
            <validValue name="IOC" description="Trades immediately, and the rest is cancelled">4</validValue>
            <validValue name="FOK" description="Trades immediately and in full, or is rejected">5</validValue>
            <validValue name="FOK_BUDGET" description="Like FOK, with funds as its limit">6</validValue>
            <validValue name="OPG" description="Only in the next opening auction">7</validValue>
            <validValue name="CLS" description="Only in the closing auction of the day">8</validValue>
            <validValue name="GFA" description="Only in the auctions of the day">9</validValue>
        </enum>
        <enum name="SelfTradePrevention" encodingType="uint8">
            <validValue name="CANCEL_RESTING">0</validValue>
            <validValue name="CANCEL_INCOMING">1</validValue>
            <validValue name="CANCEL_BOTH">2</validValue>
        </enum>
        <enum name="SelfTradeScope" encodingType="uint8">
            <validValue name="ACCOUNT" description="Orders of the same account">0</validValue>
            <validValue name="FIRM" description="Also orders of the firm's other accounts that have this scope">1</validValue>
        </enum>
        <enum name="Sides" encodingType="uint8">
            <validValue name="BOTH">0</validValue>
            <validValue name="BUY">1</validValue>
            <validValue name="SELL">2</validValue>
        </enum>
        <enum name="Liquidity" encodingType="uint8">
            <validValue name="MAKER" description="The order rested in the book">0</validValue>
            <validValue name="TAKER" description="The order traded on arrival">1</validValue>
            <validValue name="AUCTION" description="The order traded in an auction">2</validValue>
            <validValue name="ALLOCATION" description="A firm moved an execution between accounts">3</validValue>
        </enum>
        <enum name="LogoutReason" encodingType="uint8">
            <validValue name="MALFORMED" description="Invalid message header or batch content">0</validValue>
            <validValue name="NOT_LOGGED_ON" description="The logon failed, came too late, or was not the first message">1</validValue>
            <validValue name="KEY_ENDED" description="The key expired or was revoked, or the user was disabled">2</validValue>
            <validValue name="SILENT" description="No message arrived within the timeout">3</validValue>
            <validValue name="FLOODING" description="More than 1,000 heartbeats or requests above the rate limit in a second">4</validValue>
            <validValue name="TOO_SLOW" description="The gateway no longer has the next events">5</validValue>
        </enum>
        <composite name="OrderEvent" description="Begins every event">
            <type name="sequence" primitiveType="int64" description="Number of the exchange's output"/>
            <type name="time" primitiveType="int64" description="Microseconds since 1970 UTC"/>
            <type name="orderId" primitiveType="int64"/>
            <type name="account" primitiveType="int32"/>
            <ref name="symbol" type="Symbol"/>
            <ref name="clientOrderId" type="FreeText"/>
            <ref name="side" type="Side"/>
            <type name="padding" primitiveType="uint8" length="7"/>
        </composite>
    </types>
    <sbe:message name="Logon" id="1" description="The first request of a connection">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="timestamp" id="2" type="int64" description="Microseconds since 1970 UTC"/>
        <field name="key" id="3" type="Text64" description="ID of an API key"/>
        <field name="nonce" id="4" type="Text64" description="8 to 64 letters, digits, - and _, never used before"/>
        <field name="signature" id="5" type="Text64" description="HMAC-SHA256 in base64url without padding"/>
        <field name="timeoutSeconds" id="6" type="uint16" description="Idle timeout, 5 to 300"/>
        <field name="cancelOnDisconnect" id="7" type="Flag" description="YES cancels this connection's orders on disconnect"/>
    </sbe:message>
    <sbe:message name="Subscribe" id="2" description="Requests the events of your account, or of all accounts of your firm. It replaces an earlier subscription">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="after" id="2" type="int64" description="Sequence of the last event received, or -1 for new events only"/>
        <field name="timeline" id="3" type="int32" description="Timeline from GET /v1/market at the time of that event, or 0. If set, a sequence lost in a restore is rejected"/>
        <field name="balances" id="4" type="Flag" sinceVersion="1" description="YES also requests BalanceChanged"/>
    </sbe:message>
    <sbe:message name="PlaceOrder" id="3" description="Places an order. The fields are those of POST /v1/order">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="price" id="2" type="int64" description="Limit in ticks"/>
        <field name="quantity" id="3" type="int64" description="Lots"/>
        <field name="stopPrice" id="4" type="int64" description="Ticks"/>
        <field name="displayQuantity" id="5" type="int64" description="Visible lots"/>
        <field name="minimumQuantity" id="6" type="int64" description="Lots that must trade immediately"/>
        <field name="expireTime" id="7" type="int64" description="Microseconds since 1970 UTC, for GTD"/>
        <field name="funds" id="8" type="int64" description="Quote units: highest cost of a market buy, or the budget"/>
        <field name="amount" id="9" type="int64" description="Quote units to trade for, in place of a quantity"/>
        <field name="stopLimitPrice" id="10" type="int64" description="Ticks: limit of an OCO order after its stop price"/>
        <field name="trailingDistance" id="11" type="int64" description="Ticks by which a stop follows the best price"/>
        <field name="takeProfitPrice" id="12" type="int64" description="Bracket: limit of the exit order in ticks"/>
        <field name="stopLossPrice" id="13" type="int64" description="Bracket: stop price of the exit order in ticks"/>
        <field name="stopLossLimitPrice" id="14" type="int64" description="Bracket: limit of the exit order after its stop price in ticks"/>
        <field name="trailingBps" id="15" type="int32" description="Trailing distance in basis points"/>
        <field name="account" id="16" type="int32" description="Account of a customer, 0 for your own"/>
        <field name="symbol" id="17" type="Symbol" description="The instrument"/>
        <field name="clientOrderId" id="18" type="FreeText" description="Client order ID, which makes retries safe for 15 seconds"/>
        <field name="side" id="19" type="Side" description="Buy or sell"/>
        <field name="orderType" id="20" type="OrderType" description="The type"/>
        <field name="timeInForce" id="21" type="TimeInForce" description="How long the order stays open"/>
        <field name="selfTradePrevention" id="22" type="SelfTradePrevention" description="Order to cancel if both belong to the same account"/>
        <field name="postOnly" id="23" type="Flag" description="YES rejects an order that would trade immediately"/>
        <field name="dryRun" id="24" type="Flag" description="YES checks the order and places nothing. The response is Previewed or Rejected"/>
        <field name="sellShort" id="42" type="Flag" sinceVersion="1" description="YES lets a sell go short"/>
        <field name="triggerAtOnce" id="25" type="Flag" sinceVersion="1" description="YES accepts a stop price that the last price has reached"/>
        <field name="selfTradeScope" id="26" type="SelfTradeScope" sinceVersion="1" description="Whose orders self-trade prevention avoids"/>
        <field name="tickDivisor" id="90" type="int32" sinceVersion="1" description="Tick divisor from InstrumentDescribed. 0 is rejected after a tick size change"/>
        <field name="reduceOnly" id="91" type="Flag" sinceVersion="1" description="YES restricts the order to reducing a position, and resizes it with the position"/>
        <field name="closePosition" id="92" type="Flag" sinceVersion="1" description="YES makes the order reduce-only, for the whole position that its side closes. The quantity must be 0"/>
    </sbe:message>
    <sbe:message name="ReplaceOrder" id="4" description="Changes an order whose placement was confirmed">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="orderId" id="2" type="int64" description="The order, or 0 to use clientOrderId"/>
        <field name="price" id="3" type="int64" description="New limit in ticks"/>
        <field name="quantity" id="4" type="int64" description="New total in lots, including the filled quantity"/>
        <field name="stopPrice" id="5" type="int64" description="New stop price in ticks"/>
        <field name="account" id="6" type="int32" description="Account of a customer, 0 for your own"/>
        <field name="clientOrderId" id="7" type="FreeText" description="Client order ID, if orderId is 0"/>
        <field name="displayQuantity" id="8" type="int64" sinceVersion="1" description="New peak of an iceberg order in lots"/>
        <field name="expireTime" id="9" type="int64" sinceVersion="1" description="New expiry time of a GTD order in microseconds"/>
        <field name="trailingDistance" id="10" type="int64" sinceVersion="1" description="New distance of a trailing stop in ticks"/>
        <field name="trailingBps" id="11" type="int64" sinceVersion="1" description="New distance of a trailing stop in basis points"/>
        <field name="takeProfitPrice" id="12" type="int64" sinceVersion="1" description="Bracket: new limit of the exit order in ticks"/>
        <field name="stopLossPrice" id="13" type="int64" sinceVersion="1" description="Bracket: new stop price of the exit order in ticks"/>
        <field name="stopLossLimitPrice" id="14" type="int64" sinceVersion="1" description="Bracket: new limit of the exit order after its stop price in ticks"/>
        <field name="triggerAtOnce" id="15" type="Flag" sinceVersion="1" description="YES accepts a stop price that the last price has reached"/>
        <field name="tickDivisor" id="90" type="int32" sinceVersion="1" description="Tick divisor from InstrumentDescribed. 0 is rejected after a tick size change"/>
    </sbe:message>
    <sbe:message name="CancelOrder" id="5" description="Cancels an order">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="orderId" id="2" type="int64" description="The order, or 0 to use clientOrderId"/>
        <field name="account" id="3" type="int32" description="Account of a customer, 0 for your own"/>
        <field name="clientOrderId" id="4" type="FreeText" description="Client order ID, if orderId is 0"/>
    </sbe:message>
    <sbe:message name="CancelOrders" id="6" description="Cancels all orders of an account">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="account" id="2" type="int32" description="Account of a customer, 0 for your own"/>
        <field name="symbol" id="3" type="Symbol" description="Only in this instrument, empty for all"/>
        <field name="side" id="4" type="Sides" sinceVersion="1" description="Only the buys or only the sells"/>
    </sbe:message>
    <sbe:message name="CancelAfter" id="7" description="Sets the dead man's switch, which cancels all orders of an account">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="account" id="2" type="int32" description="Account of a customer, 0 for your own"/>
        <field name="seconds" id="3" type="int32" description="Time until the cancellation, up to 86,400. 0 turns the switch off"/>
    </sbe:message>
    <sbe:message name="Batch" id="8" description="The next requests are executed with no other command between them. Each of them gets its own response">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="requests" id="2" type="uint16" description="1 to 20 of PlaceOrder, ReplaceOrder and CancelOrder"/>
    </sbe:message>
    <sbe:message name="DescribeInstrument" id="34" sinceVersion="1" description="Requests an instrument's tick and lot sizes. The response is InstrumentDescribed or Rejected">
        <field name="requestId" id="1" type="int64" description="Client-assigned number, echoed in the response"/>
        <field name="symbol" id="2" type="Symbol" description="The instrument"/>
    </sbe:message>
    <sbe:message name="Heartbeat" id="10" description="Sent by the gateway every second. Send one if you have nothing else to send">
        <field name="time" id="1" type="int64" description="Microseconds since 1970 UTC. A client may send 0"/>
    </sbe:message>
    <sbe:message name="Confirmed" id="11" description="Response: the request was executed, and its result is committed">
        <field name="requestId" id="1" type="int64" description="As in the request"/>
        <field name="sequence" id="2" type="int64" description="Sequence of its last change. For Subscribe, the sequence after which events follow"/>
        <field name="orderId" id="3" type="int64" description="The order, 0 for other requests"/>
        <field name="cancelledOrders" id="4" type="int32" description="Number of orders, for CancelOrders"/>
        <field name="repeated" id="5" type="Flag" description="YES if this was a retry of an order that was already placed"/>
    </sbe:message>
    <sbe:message name="Rejected" id="12" description="Response: the request failed. It was not executed, unless the code is unknown-outcome">
        <field name="requestId" id="1" type="int64" description="As in the request"/>
        <field name="status" id="2" type="uint16" description="HTTP status of the error"/>
        <field name="retryAfter" id="3" type="uint16" description="Seconds to wait, 0 if unknown"/>
        <field name="code" id="4" type="FreeText" description="Error code, such as insufficient-funds"/>
        <field name="field" id="5" type="FreeText" description="The invalid field, or empty"/>
        <field name="detail" id="6" type="Text256" description="Human-readable explanation"/>
    </sbe:message>
    <sbe:message name="Logout" id="13" description="The last message before the gateway closes a connection">
        <field name="reason" id="1" type="LogoutReason" description="The cause"/>
        <field name="detail" id="2" type="Text256" description="Human-readable explanation"/>
    </sbe:message>
    <sbe:message name="Previewed" id="14" description="Response: the order of a dry run would be accepted">
        <field name="requestId" id="1" type="int64" description="As in the request"/>
        <field name="quantity" id="2" type="int64" description="Lots of the order"/>
        <field name="filled" id="3" type="int64" description="Lots that would trade immediately"/>
        <field name="remaining" id="4" type="int64" description="Lots that would stay open"/>
        <field name="value" id="5" type="int64" description="Quote units of the trades, without the fee"/>
        <field name="fee" id="6" type="int64" description="Quote units"/>
        <field name="baseFee" id="7" type="int64" sinceVersion="1" description="As in OrderExecuted"/>
    </sbe:message>
    <sbe:message name="InstrumentDescribed" id="35" sinceVersion="1" description="Response: an instrument's tick and lot sizes">
        <field name="requestId" id="1" type="int64" description="As in the request"/>
        <field name="from" id="2" type="TickColumn" description="Lowest price of each range of the tick table, in ticks"/>
        <field name="step" id="3" type="TickColumn" description="Each price in the range is a multiple of this many ticks. 0 after the last range"/>
        <field name="tickDivisor" id="4" type="int32" description="Identifies this tick size in orders and events"/>
        <field name="priceUnit" id="5" type="Text64" description="Price of one tick, such as 0.0001"/>
        <field name="lotSize" id="6" type="Text64" description="Quantity of one lot, such as 1"/>
    </sbe:message>
    <sbe:message name="OrderAccepted" id="20" description="Event: the exchange accepted an order">
        <field name="order" id="1" type="OrderEvent" description="The event and its order"/>
        <field name="price" id="2" type="int64" description="Limit in ticks, 0 for none"/>
        <field name="quantity" id="3" type="int64" description="Lots"/>
        <field name="stopPrice" id="4" type="int64" description="Ticks, 0 for none"/>
        <field name="tickDivisor" id="90" type="int32" sinceVersion="1" description="Identifies the tick size of these prices. Twice the divisor means ticks of half the size"/>
        <field name="suspended" id="92" type="Flag" sinceVersion="1" description="YES if the order is an exit that begins suspended"/>
        <field name="liquidation" id="93" type="Flag" sinceVersion="1" description="YES if the exchange has placed the order to liquidate a position"/>
    </sbe:message>
    <sbe:message name="OrderExecuted" id="21" description="Event: an order traded">
        <field name="order" id="1" type="OrderEvent" description="The event and its order"/>
        <field name="matchId" id="2" type="int64" description="The same for both sides, and in market data"/>
        <field name="price" id="3" type="int64" description="Ticks"/>
        <field name="quantity" id="4" type="int64" description="Lots"/>
        <field name="remaining" id="5" type="int64" description="Lots that stay open"/>
        <field name="value" id="6" type="int64" description="Quote units without the fee"/>
        <field name="fee" id="7" type="int64" description="Quote units"/>
        <field name="liquidity" id="8" type="Liquidity" description="How the order traded"/>
        <field name="tickDivisor" id="90" type="int32" sinceVersion="1" description="Identifies the tick size of these prices. Twice the divisor means ticks of half the size"/>
        <field name="baseFee" id="91" type="int64" sinceVersion="1" description="Fee in smallest units of the base asset, if a buy pays in the received asset"/>
    </sbe:message>
    <sbe:message name="TradeAmended" id="39" sinceVersion="1" description="Event: an operator busted or corrected a trade. The order has not changed">
        <field name="order" id="1" type="OrderEvent" description="The event and its order"/>
        <field name="matchId" id="2" type="int64" description="As in OrderExecuted"/>
        <field name="price" id="3" type="int64" description="Corrected price in ticks, 0 if busted"/>
        <field name="quantity" id="4" type="int64" description="Corrected quantity in lots, 0 if busted"/>
        <field name="value" id="5" type="int64" description="Corrected value in quote units, excluding the fee"/>
        <field name="fee" id="6" type="int64" description="Corrected fee in quote units"/>
        <field name="oldPrice" id="7" type="int64" description="Ticks before this event"/>
        <field name="oldQuantity" id="8" type="int64" description="Lots before this event"/>
        <field name="oldValue" id="9" type="int64" description="Value before this event"/>
        <field name="oldFee" id="10" type="int64" description="Fee before this event"/>
        <field name="revision" id="11" type="int32" description="Revision of the trade, starting at 1"/>
        <field name="reason" id="12" type="Text256" description="The operator's reason"/>
        <field name="baseFee" id="13" type="int64" description="Corrected fee in the base asset"/>
        <field name="oldBaseFee" id="14" type="int64" description="Fee in the base asset before this event"/>
    </sbe:message>
    <sbe:message name="OrderReplaced" id="22" description="Event: the prices or the quantity of an order changed">
        <field name="order" id="1" type="OrderEvent" description="The event and its order"/>
        <field name="price" id="2" type="int64" description="Limit in ticks, 0 for none"/>
        <field name="quantity" id="3" type="int64" description="Total in lots"/>
        <field name="stopPrice" id="4" type="int64" description="Ticks, 0 if the order does not wait for one"/>
        <field name="remaining" id="5" type="int64" description="Lots that stay open"/>
        <field name="keptPriority" id="6" type="Flag" description="YES if the order kept its queue priority"/>
        <field name="automatic" id="7" type="Flag" description="YES if the exchange made the change"/>
        <field name="displayQuantity" id="8" type="int64" sinceVersion="1" description="New peak of an iceberg order in lots, 0 if unchanged"/>
        <field name="expireTime" id="9" type="int64" sinceVersion="1" description="New expiry time of a GTD order in microseconds, 0 if unchanged"/>
        <field name="trailingDistance" id="10" type="int64" sinceVersion="1" description="New distance of a trailing stop in ticks, 0 if unchanged"/>
        <field name="trailingBps" id="11" type="int64" sinceVersion="1" description="New distance of a trailing stop in basis points, 0 if unchanged"/>
        <field name="takeProfitPrice" id="12" type="int64" sinceVersion="1" description="Bracket: new limit of the exit order in ticks, 0 if unchanged"/>
        <field name="stopLossPrice" id="13" type="int64" sinceVersion="1" description="Bracket: new stop price of the exit order in ticks, 0 if unchanged"/>
        <field name="stopLossLimitPrice" id="14" type="int64" sinceVersion="1" description="Bracket: new limit of the exit order after its stop price in ticks, 0 if unchanged"/>
        <field name="tickDivisor" id="90" type="int32" sinceVersion="1" description="Identifies the tick size of these prices. Twice the divisor means ticks of half the size"/>
        <field name="actionId" id="36" type="int64" sinceVersion="1" description="The split or dividend that has changed the order, otherwise 0"/>
        <field name="suspended" id="92" type="Flag" sinceVersion="1" description="YES if the order is a suspended exit after the change"/>
    </sbe:message>
    <sbe:message name="OrderCancelled" id="23" description="Event: the remainder of an order was cancelled">
        <field name="order" id="1" type="OrderEvent" description="The event and its order"/>
        <field name="quantity" id="2" type="int64" description="Cancelled lots"/>
        <field name="reason" id="3" type="FreeText" description="As in REST, such as requested or disconnected"/>
    </sbe:message>
    <sbe:message name="OrderTriggered" id="24" description="Event: the market reached the stop price of an order">
        <field name="order" id="1" type="OrderEvent" description="The event and its order"/>
    </sbe:message>
    <sbe:message name="MarginChanged" id="43" sinceVersion="1" description="Event, if subscribed to balances: the credit limit or the margin state of an account changed. Amounts are in smallest units of its currency">
        <field name="sequence" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="time" id="2" type="int64" description="Microseconds since 1970 UTC"/>
        <field name="creditLimit" id="3" type="int64" description="As in GET /v1/account"/>
        <field name="borrowed" id="4" type="int64" description="As in GET /v1/account"/>
        <field name="equity" id="5" type="int64" description="As in GET /v1/account"/>
        <field name="initialMargin" id="6" type="int64" description="As in GET /v1/account"/>
        <field name="maintenanceMargin" id="7" type="int64" description="As in GET /v1/account"/>
        <field name="buyingPower" id="8" type="int64" description="As in GET /v1/account"/>
        <field name="account" id="9" type="int32" description="The account"/>
        <field name="asset" id="10" type="Symbol" description="The currency"/>
        <field name="state" id="11" type="FreeText" description="As in REST, such as normal or margin-call"/>
    </sbe:message>
    <sbe:message name="BalanceChanged" id="44" sinceVersion="1" description="Event, if subscribed to balances: a balance changed. It comes before the event of an order with the same sequence">
        <field name="sequence" id="1" type="int64" description="Number of the exchange's output"/>
        <field name="time" id="2" type="int64" description="Microseconds since 1970 UTC"/>
        <field name="available" id="3" type="int64" description="Available balance afterwards, in the asset's smallest units"/>
        <field name="held" id="4" type="int64" description="Held balance afterwards"/>
        <field name="account" id="5" type="int32" description="The account"/>
        <field name="asset" id="6" type="Symbol" description="The asset"/>
        <field name="cause" id="7" type="FreeText" description="As in the WebSocket API, such as order, transfer or dividend"/>
        <field name="last" id="8" type="Flag" description="YES if no further message has this sequence, so that you can resume after it"/>
    </sbe:message>
</sbe:messageSchema>
