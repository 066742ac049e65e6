<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="dev.bourse.exchange.envelope"
                   id="21"
                   version="0"
                   semanticVersion="0.1"
                   description="Envelopes for commands to the sequencer, responses to clients and outputs to readers"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Header of every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <enum name="Refusal" encodingType="int32" description="Why a batch was rejected">
            <validValue name="MALFORMED" description="Not a valid batch of commands, or the last command is incomplete">1</validValue>
            <validValue name="UNKNOWN_CLIENT" description="The client is unknown and the batch is not its first one. The results of its earlier commands are not known here">2</validValue>
            <validValue name="SEQUENCE_GAP" description="Commands are missing between the last accepted one and the batch">3</validValue>
            <validValue name="WINDOW_EXCEEDED" description="More than 8,192 commands, counted from the first one whose response the client has not acknowledged">4</validValue>
            <validValue name="STALE_SESSION" description="The client has already sent from a later session">5</validValue>
            <validValue name="TOO_MANY_CLIENTS" description="1,024 clients have sent commands within the last ten minutes">6</validValue>
            <validValue name="OTHER_TIMELINE" description="The client knows another timeline than the current one, so it acts on a state that a restore has replaced">7</validValue>
        </enum>
        <enum name="Repeat" encodingType="int32">
            <validValue name="FIRST" description="The command was applied now">0</validValue>
            <validValue name="REPEATED" description="The command was applied before, and this is the response that it got then">1</validValue>
        </enum>
    </types>

    <sbe:message name="CommandBatch" id="1" description="Client to sequencer: commands with consecutive sequence numbers. The commands follow after the block, each with its header">
        <field name="clientId" id="1" type="int64" description="Random number that the client chooses when it starts, never 0. It stays the same in new sessions"/>
        <field name="firstSequence" id="2" type="int64" description="Sequence number of the first command in the batch. Each client numbers its commands from 1"/>
        <field name="answeredBelow" id="3" type="int64" description="The client has the responses to all commands before this sequence number, so they can be deleted"/>
        <field name="timeline" id="4" type="int64" description="ID of the timeline for which the commands are meant, or 0 for any"/>
    </sbe:message>
    <sbe:message name="Checksums" id="2" description="Leader to journal: the checksums of consecutive outputs. After the block follows the CRC32C of each output with its header, as a uint32. It is sent for each 256 outputs, each second for the rest, and at the start of a term">
        <field name="firstNumber" id="1" type="int64" description="Number of the first output"/>
        <field name="build" id="2" type="int64" description="Checksum of the leader's code"/>
    </sbe:message>
    <sbe:message name="Answer" id="11" description="Sequencer to client: the result of a committed command. Its outputs follow after the block. An egress message has one or more responses">
        <field name="clientId" id="1" type="int64" description="Client that sent the command"/>
        <field name="sequence" id="2" type="int64" description="Sequence number of the command"/>
        <field name="commandNumber" id="3" type="int64" description="Number of the command in the core, or 0 for an abandoned one. An abandoned command is eight zero bytes and only uses up its sequence number"/>
        <field name="firstOutput" id="4" type="int64" description="Number of the first output. If there is none, the number of the next output of the exchange"/>
        <field name="outputs" id="5" type="int32" description="Number of outputs of the command"/>
        <field name="length" id="6" type="int32" description="Length of the outputs after the block in bytes. If they exceed 4,096 bytes, only the first ones that fit and the last two are included. Side effects, such as changes of exits, may be left out beyond 2,048 bytes"/>
        <field name="repeated" id="7" type="Repeat" description="Whether the command is a duplicate"/>
        <field name="sentMicros" id="8" type="int32" description="Low 32 bits of the time in microseconds at which the leader sent the response, or 0. It only serves to measure latency and is never stored"/>
    </sbe:message>
    <sbe:message name="Refused" id="12" description="Sequencer to client: a batch was rejected and changed nothing. The session is closed after this message">
        <field name="clientId" id="1" type="int64" description="Client that sent the batch, or 0 if it could not be read"/>
        <field name="expectedSequence" id="2" type="int64" description="Sequence number of the next new command, or 0 for an unknown client"/>
        <field name="refusal" id="3" type="Refusal" description="Reason for the rejection"/>
    </sbe:message>
    <sbe:message name="OutputBatch" id="21" description="Recorded by each node: outputs with consecutive numbers. The outputs follow after the block, each with its header">
        <field name="firstNumber" id="1" type="int64" description="Number of the first output. In a heartbeat, which has no outputs, the number of the next one"/>
        <field name="outputs" id="2" type="int64" description="Number of outputs, or 0 in a heartbeat. A heartbeat is sent every second of the log's time"/>
        <field name="timestamp" id="3" type="int64" description="Time of the log in microseconds"/>
    </sbe:message>
</sbe:messageSchema>
