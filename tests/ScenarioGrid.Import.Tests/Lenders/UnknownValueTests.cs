using System.Numerics;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Contracts;
using ScenarioGrid.Import.Tests.Nodes;
using static ScenarioGrid.Import.Tests.Nodes.FakeNode;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>Aave on pruned nodes, and values that a pool does not use or does not give.</summary>
public sealed class UnknownValueTests
{
    private readonly FakeAave _aave = new(borrowers: 2);

    [Theory]
    [InlineData(10, "3600s")]
    [InlineData(11, null)]
    public async Task The_sentinel_counts_only_before_Aave_3_7(int revision, string? grace)
    {
        _aave.Node.Define(FakeAave.Pool, "POOL_REVISION()", revision)
            .Define(FakeAave.Provider, "getPriceOracleSentinel()", At(9)).Define(At(9), "getGracePeriod()", 3600);

        var parameters = (await ImportAsync()).Instances[0].Parameters.Items;

        Assert.Equal(grace, parameters.SingleOrDefault(item => item.Name == "sentinelGrace")?.Value);
    }

    [Theory]
    [InlineData(10, 0, 1)]
    [InlineData(11, 0.75, 0)]
    public async Task A_debt_ceiling_counts_only_before_Aave_3_7(int revision, double ltv, int modes)
    {
        _aave.Node.Define(FakeAave.Pool, "POOL_REVISION()", revision);
        _aave.FurtherTerms = new BigInteger(1_000_000) << 212;

        var book = ImportedBook.Read(await ImportAsync());

        Assert.Equal(ltv, book.Assets[1].LoanToValue);
        Assert.Equal(modes, book.Modes.Count);
    }

    [Fact]
    public async Task A_category_that_does_not_answer_is_not_taken_for_an_undefined_one()
    {
        _aave.Node.Define(FakeAave.Pool, "getEModeCategoryData(uint8)", id => id[0] == 7 ? null : Words(32, 0, 0));

        await _aave.Node.FailAsync(new AaveImporter(FakeAave.Pool, new()), ImportFailure.InvalidData);
    }

    [Fact]
    public async Task Pruned_logs_name_the_options_that_avoid_them()
    {
        _aave.Node.OldestState = 400;
        _aave.Node.OldestLogs = 100;
        _aave.Node.LogsError = "pruned history unavailable";

        var error = await Assert.ThrowsAsync<ImportException>(() => ImportAsync());

        Assert.Equal(ImportFailure.MissingState, error.Failure);
        Assert.Matches("--from-block.*--borrowers", error.Message);
        Assert.DoesNotContain("--block", error.Message, StringComparison.Ordinal);
        Assert.Equal(2, ImportedBook.Read(await ImportAsync(new() { FromBlock = 150 })).Accounts.Count);
    }

    [Theory]
    [InlineData("No state available for block 300", 300L)]
    [InlineData("missing trie node", 300L)]
    [InlineData("missing trie node", null)]
    public async Task Pruned_state_is_recognised_and_blames_only_a_block_that_was_given(string text, long? block)
    {
        _aave.Node.OldestState = 1000;
        _aave.Node.StateError = text;

        var error = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(block: block));

        Assert.Equal(ImportFailure.MissingState, error.Failure);
        Assert.Equal(block is not null, error.Message.Contains("leave out --block", StringComparison.Ordinal));
    }

    private Task<ImportResult> ImportAsync(LenderOptions? options = null, long? block = null) =>
        _aave.Node.ImportOverHttpAsync(new AaveImporter(FakeAave.Pool, options ?? new()), block);
}
