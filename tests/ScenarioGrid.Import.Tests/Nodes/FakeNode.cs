using System.Net;
using System.Numerics;
using System.Text;
using System.Text.Json.Nodes;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Tests.Nodes;

/// <summary>A JSON-RPC node in memory, whose contracts are delegates. Tests use it for answers that real contracts do
/// not give, and to run without anvil.</summary>
internal sealed class FakeNode : HttpMessageHandler
{
    /// <summary>The key in the endpoint of all tests.</summary>
    public const string Key = "9f8e7d6c5b4a39281706";

    private const int WordBytes = 32;

    private readonly Dictionary<(Address, string), Func<BigInteger[], byte[]?>> _functions = [];
    private readonly List<FakeLog> _logs = [];

    public long ChainId { get; set; } = 31_337;

    public long LatestBlock { get; set; } = 1000;

    public long Timestamp { get; set; } = 1_700_000_000;

    /// <summary>A number that is part of every block hash. Changing it simulates a reorganisation.</summary>
    public int Fork { get; set; }

    /// <summary>The first block whose state the node keeps.</summary>
    public long OldestState { get; set; }

    /// <summary>The error for older state, or null to answer that no address had code.</summary>
    public string? StateError { get; set; } = "missing trie node";

    /// <summary>The first block whose logs the node keeps.</summary>
    public long OldestLogs { get; set; }

    /// <summary>The error for older logs, or null to omit them.</summary>
    public string? LogsError { get; set; }

    /// <summary>The block in which all contracts were deployed.</summary>
    public long DeploymentBlock { get; set; }

    public bool HasMulticall { get; set; } = true;

    public Dictionary<(Address, BigInteger), BigInteger> Storage { get; } = [];

    /// <summary>The methods of all requests so far.</summary>
    public List<string> Requests { get; } = [];

    /// <summary>Returns options that send requests to a handler and never wait.</summary>
    public static ChainOptions CreateOptions(
        HttpMessageHandler? handler, string url = $"https://node.invalid/v3/{Key}") =>
        new(new RpcOptions(RpcEndpoint.Parse(url, "the test")) { Handler = handler, MaxRetryDelay = TimeSpan.Zero });

    /// <summary>Returns the address with a number.</summary>
    public static Address At(int number) => new(0xabc000000 + number);

    public static byte[] Words(params BigInteger[] words) => new ContractCall(default, "", words).Data[4..];

    /// <summary>Encodes a result that is one array of addresses.</summary>
    public static byte[] List(params Address[] addresses) => Words([WordBytes, addresses.Length, .. addresses]);

    /// <summary>Encodes a result that is one string.</summary>
    public static byte[] Text(string text) => [.. Words(WordBytes), .. EncodeBytes(Encoding.UTF8.GetBytes(text))];

    /// <summary>Defines a function. It gets its arguments as unsigned words, and reverts by returning null.</summary>
    public FakeNode Define(Address contract, string signature, Func<BigInteger[], byte[]?> function)
    {
        _functions[(contract, Hex.FormatBytes(new ContractCall(contract, signature).Data))] = function;
        return this;
    }

    /// <summary>Defines a function with a constant result.</summary>
    public FakeNode Define(Address contract, string signature, params BigInteger[] words) =>
        Define(contract, signature, _ => Words(words));

    public FakeNode DefineToken(Address token, string symbol, int decimals) =>
        Define(token, "symbol()", _ => Text(symbol)).Define(token, "decimals()", decimals);

    public void AddLog(long block, AccountEvent query, Address account)
    {
        var topics = query.GetTopics().Concat(Enumerable.Repeat(Hex.FormatNumber(0, Hex.WordDigits), 3))
            .Take(4).ToArray();
        topics[query.AccountTopic] = Hex.FormatNumber(account, Hex.WordDigits);
        _logs.Add(new FakeLog(block, query.Contract, topics));
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var message = JsonNode.Parse(await request.Content!.ReadAsStringAsync(cancellationToken))!;
        var method = (string)message["method"]!;
        Requests.Add(method);
        var response = new JsonObject { ["jsonrpc"] = "2.0", ["id"] = message["id"]?.DeepClone() };
        try
        {
            response["result"] = Answer(method, message["params"] as JsonArray ?? []);
        }
        catch (InvalidOperationException e)
        {
            response["error"] = new JsonObject { ["code"] = -32000, ["message"] = e.Message };
        }

        return new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent(response.ToJsonString()) };
    }

    private static byte[] EncodeBytes(byte[] bytes) =>
        [.. Words(bytes.Length), .. bytes, .. new byte[(WordBytes - bytes.Length % WordBytes) % WordBytes]];

    private static BigInteger ToNumber(JsonNode? text) =>
        BigInteger.Parse("0" + ((string)text!)[2..], System.Globalization.NumberStyles.HexNumber);

    private static Address ToAddress(JsonNode? text) => new(ToNumber(text));

    private JsonNode? Answer(string method, JsonArray arguments) => method switch
    {
        "eth_chainId" => $"0x{ChainId:x}",
        "eth_getBlockByNumber" => GetBlock(arguments[0]),
        "eth_getCode" => HasCode(ToAddress(arguments[0]), GetStateBlock(arguments[1])) ? "0x00" : "0x",
        "eth_getStorageAt" => Hex.FormatNumber(
            Storage.GetValueOrDefault((ToAddress(arguments[0]), ToNumber(arguments[1]))), Hex.WordDigits),
        "eth_call" => AnswerCall(arguments),
        "eth_getLogs" => GetLogs(arguments[0]!),
        _ => throw new InvalidOperationException($"the method {method} does not exist"),
    };

    private long GetStateBlock(JsonNode? block) => ToNumber(block) >= OldestState || StateError is null
        ? (long)ToNumber(block)
        : throw new InvalidOperationException(StateError);

    private bool HasCode(Address address, long block) => block >= OldestState && (address == ChainReader.Multicall
        ? HasMulticall
        : block >= DeploymentBlock && _functions.Keys.Any(key => key.Item1 == address));

    private JsonObject? GetBlock(JsonNode? tag)
    {
        var number = (string)tag! == "latest" ? LatestBlock : (long)ToNumber(tag);
        return number > LatestBlock ? null : new JsonObject
        {
            ["number"] = $"0x{number:x}",
            ["hash"] = Hex.FormatNumber(number * 1000 + Fork, Hex.WordDigits),
            ["timestamp"] = $"0x{Timestamp - 12 * (LatestBlock - number):x}",
        };
    }

    private JsonArray GetLogs(JsonNode filter)
    {
        var topics = filter["topics"]!.AsArray().Select(topic => (string)topic!).ToArray();
        var contract = ToAddress(filter["address"]![0]);
        var first = ToNumber(filter["fromBlock"]);
        var last = ToNumber(filter["toBlock"]);
        if (first < OldestLogs && LogsError is not null)
        {
            throw new InvalidOperationException(LogsError);
        }

        first = BigInteger.Max(first, OldestLogs);
        var logs = _logs.Where(log => log.Block >= first && log.Block <= last && log.Contract == contract)
            .Where(log => log.Topics.Take(topics.Length).SequenceEqual(topics));
        return [.. logs.Select(log => new JsonObject { ["topics"] = new JsonArray([.. log.Topics]) })];
    }

    private string AnswerCall(JsonArray arguments)
    {
        GetStateBlock(arguments[1]);
        var target = ToAddress(arguments[0]!["to"]);
        var data = Hex.ParseBytes((string)(arguments[0]!["data"] ?? arguments[0]!["input"])!)!;
        var result = target == ChainReader.Multicall && data.Length > 4 ? Aggregate(data[4..]) : Call(target, data);
        return Hex.FormatBytes(result ?? throw new InvalidOperationException("execution reverted"));
    }

    private byte[]? Call(Address target, byte[] data)
    {
        BigInteger[] arguments = [.. data[4..].Chunk(WordBytes).Select(word => new BigInteger(word, true, true))];
        return _functions.GetValueOrDefault((target, Hex.FormatBytes(data.AsSpan(0, 4))))?.Invoke(arguments);
    }

    private byte[] Aggregate(byte[] data)
    {
        var input = new CallResult(new ContractCall(default, "aggregate3"), data, CreateOptions(null).Rpc.Endpoint);
        var count = (int)input.GetUnsigned(1);
        var offsets = new List<BigInteger>();
        var entries = new List<byte>();
        for (var index = 0; index < count; index++)
        {
            var entry = input.GetTarget(2 + index, origin: 2);
            var result = Call(input.GetAddress(entry), [.. input.GetBytes(input.GetTarget(entry + 2, entry), 4096)]);
            offsets.Add(count * WordBytes + entries.Count);
            entries.AddRange([.. Words(result is null ? 0 : 1, 2 * WordBytes), .. EncodeBytes(result ?? [])]);
        }

        return [.. Words([WordBytes, count, .. offsets]), .. entries];
    }

    private sealed record FakeLog(long Block, Address Contract, string[] Topics);
}
