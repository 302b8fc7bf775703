using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>A Morpho market with deposits of 1,000 USDC and a loan of 800, and the vaults that can add to it.</summary>
/// <remarks>The functions and the event have the signatures of the ABIs in @morpho-org/morpho-ts 2.8.0.</remarks>
public sealed class PublicAllocatorTests
{
    private const string RealWeth = "0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2";
    private const long Unit = 1_000_000;
    private const long SharesPerUnit = 1_000_000;
    private const int MarketId = 7;

    private static readonly Address Morpho = FakeNode.At(1);
    private static readonly Address Borrower = FakeNode.At(2);

    /// <summary>The deployment on Ethereum.</summary>
    private static readonly Address Allocator = Address.Parse("0xfd32fa2ca22c76dd6e550706ad913fc6ce91c75d");

    private readonly FakeNode _node = new() { DeploymentBlock = 100 };
    private readonly Dictionary<BigInteger, BigInteger> _maxInflows = [];
    private readonly Dictionary<BigInteger, BigInteger> _supplyShares = [];

    public PublicAllocatorTests()
    {
        DefineMarket();
        _node.Define(Allocator, "MORPHO()", Morpho).Define(Allocator, "flowCaps(address,bytes32)",
            words => FakeNode.Words(words[1] == MarketId ? _maxInflows.GetValueOrDefault(words[0]) : 0, Unit));
    }

    [Fact]
    public async Task Each_vault_adds_its_flow_cap_within_the_room_under_its_supply_cap()
    {
        AddVault(maxIn: 5000, supplyCap: 100_000, deposit: 100);
        AddVault(maxIn: 5000, supplyCap: 900, deposit: 600);
        AddVault(maxIn: 5000, supplyCap: 200, deposit: 300);
        AddVault(maxIn: 0, supplyCap: 100_000);

        var result = await ImportAsync(Allocator);

        var book = ImportedBook.Read(result);
        Assert.Equal(5000 + 300, book.Assets[1].Reallocatable);
        Assert.Equal(200, book.Assets[1].Cash);
        Assert.Equal(1000, book.Assets[1].Supplied);
        Assert.DoesNotContain(result.Warnings, warning => warning.Contains("reallocatable"));
    }

    [Fact]
    public async Task A_vault_that_dismissed_the_allocator_and_a_contract_that_is_no_vault_add_nothing()
    {
        _node.Define(AddVault(maxIn: 5000, supplyCap: 100_000), "isAllocator(address)", BigInteger.Zero);
        _node.Define(AddVault(maxIn: 5000, supplyCap: 100_000), "config(bytes32)", _ => null);

        Assert.Equal(0, await ReadInflowAsync(Allocator));
    }

    [Fact]
    public async Task The_known_allocator_is_used_and_its_logs_are_read_from_its_first_block()
    {
        _node.ChainId = 1;
        AddVault(maxIn: 5000, supplyCap: 100_000);

        Assert.Equal(5000, await ReadInflowAsync(allocator: null, new() { FromBlock = 400 }));
    }

    [Fact]
    public async Task A_list_of_borrowers_reads_no_logs_unless_an_allocator_is_given()
    {
        _node.ChainId = 1;
        AddVault(maxIn: 5000, supplyCap: 100_000);
        var options = new LenderOptions { Borrowers = [Borrower] };

        Assert.Null(await ReadInflowAsync(allocator: null, options));
        Assert.DoesNotContain("eth_getLogs", _node.Requests);
        Assert.Equal(5000, await ReadInflowAsync(Allocator, options));
    }

    [Theory]
    [InlineData(false, 5000)]
    [InlineData(true, 2_000_000_000_000)]
    public async Task An_unknown_allocator_or_caps_without_a_bound_leave_the_cell_empty(bool isGiven, long cap)
    {
        AddVault(maxIn: cap, supplyCap: cap);

        var result = await ImportAsync(isGiven ? Allocator : null);

        Assert.Null(ImportedBook.Read(result).Assets[1].Reallocatable);
        Assert.Single(result.Warnings, warning => warning.Contains("reallocatable"));
    }

    [Theory]
    [InlineData(0, null, 0, null, 10_000.0)]
    [InlineData(300, "state at block #200 is pruned", 300, null, null)]
    [InlineData(300, null, 300, null, null)]
    [InlineData(900, "missing trie node", 50, "pruned history unavailable", null)]
    [InlineData(0, null, 300, "pruned history unavailable", null)]
    public async Task Only_a_node_with_the_whole_history_fills_the_cell(
        int oldestState, string? stateError, int oldestLogs, string? logsError, double? expected)
    {
        AddVault(maxIn: 5000, supplyCap: 100_000);
        AddVault(maxIn: 5000, supplyCap: 100_000, block: 950);
        _node.OldestState = oldestState;
        _node.StateError = stateError;
        _node.OldestLogs = oldestLogs;
        _node.LogsError = logsError;

        var result = await _node.ImportOverHttpAsync(CreateImporter(Allocator, new() { FromBlock = 400 }));

        Assert.Equal(expected, ImportedBook.Read(result).Assets[1].Reallocatable);
        Assert.Equal(expected is null, result.Warnings.Any(warning => warning.Contains("reallocatable")));
    }

    [Fact]
    public async Task An_old_allocator_needs_no_older_contract_to_show_that_the_node_has_its_history()
    {
        _node.HasMulticall = false;
        _node.LatestBlock = 5_000_000;
        AddVault(maxIn: 5000, supplyCap: 100_000);

        Assert.Equal(5000, await ReadInflowAsync(Allocator));
    }

    [Fact]
    public async Task A_pruned_node_leaves_nothing_in_the_cache_that_hides_a_vault_later()
    {
        using var cache = new TempFolder();
        _node.ChainId = 1;
        AddVault(maxIn: 5000, supplyCap: 100_000);
        var importer = CreateImporter(Allocator, new() { FromBlock = 400 });
        _node.OldestState = 300;
        _node.OldestLogs = 300;
        await _node.ImportOverHttpAsync(importer, cache: cache.Path);
        _node.OldestState = 0;
        _node.OldestLogs = 0;

        var result = await _node.ImportOverHttpAsync(importer, cache: cache.Path);

        Assert.Equal(5000, ImportedBook.Read(result).Assets[1].Reallocatable);
    }

    [Fact]
    public async Task A_vault_and_the_allocator_of_another_Morpho_contract_are_invalid_input()
    {
        var vault = AddVault(maxIn: 5000, supplyCap: 100_000);
        _node.Define(vault, "MORPHO()", Morpho).Define(Allocator, "MORPHO()", Borrower);

        foreach (var address in (Address[])[vault, Allocator])
        {
            var error = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(address));
            Assert.Equal(ImportFailure.InvalidInput, error.Failure);
        }
    }

    [Theory]
    [InlineData("mHYPER", RealWeth, true)]
    [InlineData("WETH", "0x0000000000000000000000000000000000000bad", true)]
    [InlineData("WETH", RealWeth, false)]
    public async Task A_market_needs_the_type_of_its_oracle_unless_the_collateral_is_a_major_asset(
        string symbol, string address, bool isAsked)
    {
        const long Lltv = 860_000_000_000_000_000;
        var token = Address.Parse(address);
        _node.ChainId = 1;
        _node.DefineToken(token, symbol, decimals: 6)
            .Define(Morpho, "idToMarketParams(bytes32)", FakeNode.At(3), token, FakeNode.At(5), 0, Lltv)
            .Define(FakeNode.At(6), "description()", _ => FakeNode.Text($"{symbol}/USD"));

        var result = await ImportAsync(Allocator);

        Assert.Null(ImportedBook.Read(result).Assets[0].Oracle);
        Assert.Equal(isAsked, result.Campaign.Contains("missing:", StringComparison.Ordinal));
    }

    private void DefineMarket()
    {
        var loanToken = FakeNode.At(3);
        var collateral = FakeNode.At(4);
        var oracle = FakeNode.At(5);
        var feed = FakeNode.At(6);
        _node.DefineToken(loanToken, "USDC", decimals: 6).DefineToken(collateral, "WETH", decimals: 6);
        _node.Define(oracle, "price()", 2000 * BigInteger.Pow(10, 36))
            .Define(oracle, "BASE_FEED_1()", feed)
            .Define(oracle, "BASE_FEED_2()", BigInteger.Zero)
            .Define(feed, "description()", _ => FakeNode.Text("ETH / USD"));

        const long Deposits = 1000 * Unit;
        const long Debt = 800 * Unit;
        _node.Define(Morpho, "idToMarketParams(bytes32)", loanToken, collateral, oracle, 0, 860_000_000_000_000_000)
            .Define(Morpho, "market(bytes32)", Deposits, Deposits * SharesPerUnit, Debt, Debt * SharesPerUnit, 1, 0);
        _node.Define(Morpho, "position(bytes32,address)", words => new Address(words[1]) == Borrower
            ? FakeNode.Words(0, Debt * SharesPerUnit, Unit)
            : FakeNode.Words(_supplyShares[words[1]], 0, 0));
        _node.AddLog(500, MorphoImporter.GetBorrowEvent(Morpho, MarketId), Borrower);
    }

    private Address AddVault(long maxIn, long supplyCap, long deposit = 0, long block = 200)
    {
        var vault = FakeNode.At(100 + _maxInflows.Count);
        _maxInflows[vault] = maxIn * Unit;
        _supplyShares[vault] = deposit * Unit * SharesPerUnit;
        _node.Define(vault, "isAllocator(address)", words => FakeNode.Words(new Address(words[0]) == Allocator ? 1 : 0))
            .Define(vault, "config(bytes32)", supplyCap * Unit, 1, 0);
        _node.AddLog(block, PublicAllocator.GetFlowCapsEvent(Allocator), vault);
        return vault;
    }

    private async Task<double?> ReadInflowAsync(Address? allocator, LenderOptions? options = null) =>
        ImportedBook.Read(await ImportAsync(allocator, options)).Assets[1].Reallocatable;

    private Task<ImportResult> ImportAsync(Address? allocator, LenderOptions? options = null) =>
        CreateImporter(allocator, options ?? new()).RunAsync(FakeNode.CreateOptions(_node));

    private static MorphoImporter CreateImporter(Address? allocator, LenderOptions options) =>
        new(Morpho, Hex.FormatNumber(MarketId, Hex.WordDigits), options) { Allocator = allocator };
}
