// A FIX client on the C++ engine QuickFIX: fix-client SETTINGS
// It sends each line of its input, such as "35=D|11=1|55=ACME", and prints the messages that it receives.
#include <quickfix/Application.h>
#include <quickfix/FileLog.h>
#include <quickfix/MessageStore.h>
#include <quickfix/Session.h>
#include <quickfix/SocketInitiator.h>

#include <iostream>
#include <sstream>

class Client : public FIX::NullApplication {
 public:
  explicit Client(const FIX::Dictionary& settings) : settings(settings) {}

 private:
  void toAdmin(FIX::Message& message, const FIX::SessionID&) override {
    if (message.getHeader().getField(FIX::FIELD::MsgType) == FIX::MsgType_Logon) {
      message.setField(FIX::FIELD::Username, settings.getString("Username"));
      message.setField(FIX::FIELD::Password, settings.getString("Password"));
    }
  }

  void fromApp(const FIX::Message& message, const FIX::SessionID&) noexcept override {
    std::cout << message.toString() << std::endl;
  }

  const FIX::Dictionary settings;
};

static FIX::Message parse(const std::string& line) {
  FIX::Message message;
  std::istringstream fields(line);
  for (std::string field; std::getline(fields, field, '|');) {
    int tag = std::stoi(field);
    FIX::FieldMap& part = FIX::Message::isHeaderField(tag) ? static_cast<FIX::FieldMap&>(message.getHeader()) : message;
    part.setField(tag, field.substr(field.find('=') + 1));
  }
  if (message.isApp()) {
    message.setField(FIX::TransactTime());
  }
  return message;
}

int main(int, char** arguments) {
  FIX::SessionSettings settings(arguments[1]);
  FIX::SessionID session = *settings.getSessions().begin();
  Client client(settings.get(session));
  FIX::MemoryStoreFactory store;
  FIX::FileLogFactory log(settings);
  FIX::SocketInitiator initiator(client, store, settings, log);
  initiator.start();
  for (std::string line; std::getline(std::cin, line);) {
    FIX::Message message = parse(line);
    FIX::Session::sendToTarget(message, session);
  }
  initiator.stop(true);
}
