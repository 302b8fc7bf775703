using System.Net.Http.Json;
using System.Numerics;
using System.Text.Json.Nodes;
using ScenarioGrid.Import.Chains;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>Transactions on an Aave pool of a <see cref="LenderChain"/>, which are undone on disposal.</summary>
/// <remarks>Amounts are whole tokens. A method that starts with Can does not change the chain.</remarks>
internal sealed class AaveSandbox : IAsyncDisposable
{
    private const int VariableRate = 2;
    private const int ExecutionReverted = 3;

    private readonly HttpClient _client;
    private readonly JsonNode _market;
    private readonly Address _pool;
    private string _snapshot = "";

    private AaveSandbox(JsonNode chain, string version)
    {
        _client = new HttpClient { BaseAddress = new Uri((string)chain["url"]!) };
        _market = chain[version]!;
        _pool = ToAddress(_market["pool"]);
    }

    public static async Task<AaveSandbox> OpenAsync(LenderChain chain, string version)
    {
        var sandbox = new AaveSandbox(chain.Description, version);
        sandbox._snapshot = (string)(await sandbox.RequestAsync("evm_snapshot"))!;
        return sandbox;
    }

    /// <summary>Calls a function of the configurator whose first argument is an asset.</summary>
    public Task ConfigureAsync(string signature, string asset, params BigInteger[] values) => SendAsync(
        ToAddress(_market["admin"]), new(ToAddress(_market["configurator"]), signature, [GetToken(asset), .. values]));

    public Task EnterAsync(Address user, int category) => SendAsync(user, new(_pool, "setUserEMode(uint8)", category));

    /// <summary>Supplies tokens, and pledges them if the pool allows it. The user gets as many tokens again.</summary>
    public async Task SupplyAsync(Address user, string asset, double amount)
    {
        await SendAsync(user, new(GetToken(asset), "mint(address,uint256)", user, ToUnits(asset, 2 * amount)));
        await SendAsync(user, CreateSupply(user, asset, amount));
        var pledge = new ContractCall(_pool, "setUserUseReserveAsCollateral(address,bool)", GetToken(asset), 1);
        if (await CallAsync(user, pledge) is not null)
        {
            await SendAsync(user, pledge);
        }
    }

    public Task BorrowAsync(Address user, string asset, double amount) =>
        SendAsync(user, CreateLoan(user, asset, amount));

    public async Task<bool> CanSupplyAsync(Address user, string asset, double amount) =>
        await CallAsync(user, CreateSupply(user, asset, amount)) is not null;

    public async Task<bool> CanBorrowAsync(Address user, string asset, double amount) =>
        await CallAsync(user, CreateLoan(user, asset, amount)) is not null;

    /// <summary>Returns the annual rates that the reserve's last transaction set.</summary>
    public async Task<(double Supply, double Borrow)> GetRatesAsync(string asset)
    {
        var data = await CallAsync(_pool, new(_pool, "getReserveData(address)", GetToken(asset)));
        var words = Hex.ParseBytes((string)data!)!.Chunk(32).Select(word => new BigInteger(word, true, true)).ToList();
        return ((double)words[2] / 1e27, (double)words[4] / 1e27);
    }

    public async ValueTask DisposeAsync()
    {
        await RequestAsync("evm_revert", _snapshot);
        _client.Dispose();
    }

    private static Address ToAddress(JsonNode? node) => Address.Parse((string)node!);

    private static object ToTransaction(Address sender, ContractCall call) => new
    {
        From = sender.ToString(),
        To = call.Target.ToString(),
        Data = Hex.FormatBytes(call.Data),
        Gas = "0x1000000",
        GasPrice = "0x0",
    };

    private Address GetToken(string asset) => ToAddress(_market["tokens"]![asset]!["address"]);

    private BigInteger ToUnits(string asset, double amount) =>
        new(amount * Math.Pow(10, (int)_market["tokens"]![asset]!["decimals"]!));

    private ContractCall CreateSupply(Address user, string asset, double amount) =>
        new(_pool, "supply(address,uint256,address,uint16)", GetToken(asset), ToUnits(asset, amount), user, 0);

    private ContractCall CreateLoan(Address user, string asset, double amount) => new(
        _pool, "borrow(address,uint256,uint256,uint16,address)", GetToken(asset), ToUnits(asset, amount), VariableRate,
        0, user);

    private Task<JsonNode?> CallAsync(Address sender, ContractCall call) =>
        RequestAsync("eth_call", ToTransaction(sender, call), "latest");

    private async Task SendAsync(Address sender, ContractCall call)
    {
        var hash = await RequestAsync("eth_sendTransaction", ToTransaction(sender, call));
        await RequestAsync("evm_mine");
        var receipt = await RequestAsync("eth_getTransactionReceipt", (string)hash!);
        Assert.True((string?)receipt?["status"] == "0x1", $"{call} reverted for {Hex.FormatBytes(call.Data)}");
    }

    /// <summary>Returns the result of a request, or null if a contract reverted.</summary>
    private async Task<JsonNode?> RequestAsync(string method, params object[] arguments)
    {
        var request = new { Jsonrpc = "2.0", Id = 1, Method = method, Params = arguments };
        using var response = await _client.PostAsJsonAsync(_client.BaseAddress, request);
        var answer = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        Assert.True((int?)answer["error"]?["code"] is null or ExecutionReverted, $"{method}: {answer["error"]}");
        return answer["result"];
    }
}
