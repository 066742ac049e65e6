package dev.bourse.chaos;

import java.awt.EventQueue;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FileLogFactory;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.UnsupportedMessageType;
import quickfix.examples.banzai.BanzaiApplication;
import quickfix.examples.banzai.ExecutionTableModel;
import quickfix.examples.banzai.Order;
import quickfix.examples.banzai.OrderSide;
import quickfix.examples.banzai.OrderTIF;
import quickfix.examples.banzai.OrderTableModel;
import quickfix.examples.banzai.OrderType;

/** Buys over FIX 4.4 with Banzai, the example client of QuickFIX/J. This class takes the place of its window. */
final class BanzaiBuyer implements FixTrader {
    private final ReceivedReports reports = new ReceivedReports();
    private final OrderTableModel orders = new OrderTableModel();
    private final ExecutionTableModel executions = new ExecutionTableModel();
    private final BanzaiApplication banzai = new RecordedBanzai();
    private final SocketInitiator initiator;
    private volatile int shownExecutions;

    BanzaiBuyer(FixMarket.Login login, List<Integer> ports, Path folder) throws ConfigError {
        System.setProperty("java.awt.headless", "true");
        String text = FixTrader.settings(ports, folder) + """
            BeginString=FIX.4.4
            SenderCompID=BANZAI
            LogonTag=553=%s
            LogonTag1=554=%s
            """.formatted(login.key(), login.secret());
        SessionSettings settings = new SessionSettings(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        executions.addTableModelListener(event -> shownExecutions = executions.getRowCount());
        initiator = new SocketInitiator(
                banzai, new MemoryStoreFactory(), settings, new FileLogFactory(settings), new DefaultMessageFactory());
        initiator.start();
    }

    @Override
    public void trade() {
        Order order = new Order();
        order.setSessionID(initiator.getSessions().getFirst());
        order.setSymbol(FixMarket.SYMBOL);
        order.setSide(OrderSide.BUY);
        order.setType(OrderType.LIMIT);
        order.setTIF(OrderTIF.GTC);
        order.setLimit(String.valueOf(FixMarket.PRICE));
        order.setQuantity(SHARES);
        order.setOpen(SHARES);
        reports.expect(order.getID(), "0 0", "F 1", "F 2");
        EventQueue.invokeLater(() -> {
            orders.addOrder(order);
            banzai.send(order);
        });
    }

    @Override
    public void sendHeartbeat() {
        initiator.getManagedSessions().forEach(Session::generateHeartbeat);
    }

    @Override
    public ReceivedReports reports() {
        return reports;
    }

    /** The rows in Banzai's table of executions. */
    int shownExecutions() {
        return shownExecutions;
    }

    @Override
    public void close() {
        initiator.stop(true);
    }

    /** Banzai hides repeated reports, so they are recorded before it sees them. */
    private final class RecordedBanzai extends BanzaiApplication {
        RecordedBanzai() {
            super(orders, executions);
        }

        @Override
        public void fromApp(Message message, SessionID session)
                throws FieldNotFound, IncorrectDataFormat, IncorrectTagValue, UnsupportedMessageType {
            reports.receive(message.toString());
            super.fromApp(message, session);
        }
    }
}
