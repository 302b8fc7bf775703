using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Governance;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;
using static ScenarioGrid.Import.Tests.Nodes.FakeNode;

namespace ScenarioGrid.Import.Tests.Contracts;

/// <summary>The tests start from the functions and settings of Compound's GovernorBravo.</summary>
public sealed class GovernorImportTests : IDisposable
{
    private static readonly Address Governor = At(1);
    private static readonly Address Timelock = At(2);
    private static readonly Address VotingToken = At(3);
    private static readonly BigInteger Unit = BigInteger.Pow(10, 18);

    private readonly FakeNode _node = new();
    private readonly GovernorImporter _importer = new(Governor) { TokenPrice = 50, Value = 24e6 };

    public GovernorImportTests()
    {
        _node.Define(Governor, "votingDelay()", 13_140).Define(Governor, "votingPeriod()", 19_710)
            .Define(Governor, "quorumVotes()", 400_000 * Unit).Define(Governor, "comp()", VotingToken);
        _node.Define(Governor, "timelock()", Timelock)
            .Define(Timelock, "delay()", 172_800).Define(Timelock, "admin()", Governor);
        _node.DefineToken(VotingToken, "COMP", 18).Define(VotingToken, "totalSupply()", 10_000_000 * Unit)
            .Define(VotingToken, "balanceOf(address)", arguments => Words(arguments[0] == Timelock ? 3000 * Unit : 0));
    }

    public void Dispose() => _node.Dispose();

    [Fact]
    public async Task Periods_in_blocks_are_converted_with_the_measured_block_time()
    {
        var result = await _node.ImportAsync(_importer);

        Assert.Equal(("2628min", Origin.Estimated), Get(result, "votingDelay"));
        Assert.Equal(("3942min", Origin.Estimated), Get(result, "votingPeriod"));
        Assert.Equal(("2d", Origin.Read), Get(result, "timelock"));
        Assert.Equal(("400000 token", Origin.Read), Get(result, "quorum"));
        Assert.Empty(result.Warnings);
        Assert.NotNull(result.LoadCampaign().Current);
    }

    [Fact]
    public async Task A_veto_is_not_assumed_even_if_the_governor_names_a_guardian()
    {
        var result = await _node.Define(Governor, "proposalGuardian()", At(9), 0).ImportAsync(_importer);

        Assert.Equal(("0", Origin.Assumed), Get(result, "guardians"));
        Assert.Contains($"{At(9)}", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_governor_with_timestamps_is_asked_for_the_quorum_of_the_previous_second()
    {
        DefineClock("mode=timestamp", _node.Timestamp)
            .Define(Governor, "quorum(uint256)", time => time[0] == _node.Timestamp - 1 ? Words(7 * Unit) : null);
        var result = await _node.ImportAsync(_importer);

        Assert.Equal(("219min", Origin.Read), Get(result, "votingDelay"));
        Assert.Equal(("7 token", Origin.Read), Get(result, "quorum"));
    }

    [Fact]
    public async Task The_blocks_of_another_chain_need_an_explicit_block_time()
    {
        await DefineClock("mode=blocknumber&from=default", 77).FailAsync(_importer, ImportFailure.InvalidInput);
        var result = await _node.ImportAsync(new GovernorImporter(Governor) { BlockSeconds = 2 });

        Assert.Equal(("438min", Origin.Assumed), Get(result, "votingDelay"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_governor_on_Arbitrum_is_asked_about_the_block_that_contracts_see(bool hasClock)
    {
        const int ParentBlock = 77;
        _node.Define(ChainReader.Multicall, "getBlockNumber()", ParentBlock)
            .Define(Governor, "clock()", _ => hasClock ? Words(ParentBlock) : null);
        _node.Define(Governor, "quorum(uint256)", block => block[0] < ParentBlock ? Words(7 * Unit) : null);

        var result = await _node.ImportOverHttpAsync(new GovernorImporter(Governor) { BlockSeconds = 12 });

        Assert.Equal(("7 token", Origin.Read), Get(result, "quorum"));
        Assert.Contains("--block-time", await _node.FailAsync(_importer, ImportFailure.InvalidInput));
    }

    [Fact]
    public async Task A_quorum_of_zero_is_unknown_until_the_user_gives_it()
    {
        _node.Define(Governor, "quorum(uint256)", 0).Define(Governor, "quorumVotes()", _ => null);

        var error = await Assert.ThrowsAsync<ImportException>(() => _node.ImportOverHttpAsync(_importer));
        var result = await _node.ImportOverHttpAsync(new GovernorImporter(Governor) { Quorum = 300_000 });

        Assert.Contains("--quorum", error.Message, StringComparison.Ordinal);
        Assert.Equal(("300000 token", Origin.Assumed), Get(result, "quorum"));
    }

    [Fact]
    public async Task A_quorum_below_one_token_becomes_the_minimum_of_the_model()
    {
        var result = await _node.Define(Governor, "quorumVotes()", Unit / 2).ImportAsync(_importer);

        Assert.Equal(("1 token", Origin.Assumed), Get(result, "quorum"));
    }

    [Fact]
    public async Task A_voting_delay_of_zero_does_not_let_flash_loans_vote()
    {
        var result = await _node.Define(Governor, "votingDelay()", 0).ImportAsync(_importer);

        Assert.Equal("12s", result.GetParameter("dao", "votingDelay").Value);
    }

    [Fact]
    public async Task Without_options_the_treasury_is_the_timelocks_balance_and_both_assumptions_are_reported()
    {
        var result = await _node.ImportAsync(new GovernorImporter(Governor));

        Assert.Equal(("3000 USD", Origin.Assumed), Get(result, "treasury"));
        Assert.Equal(2, result.Warnings.Count);
    }

    [Fact]
    public async Task A_timelock_that_another_contract_controls_causes_a_warning()
    {
        var result = await _node.Define(Timelock, "admin()", At(9)).ImportAsync(_importer);

        Assert.Contains($"{Timelock}", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_governor_without_a_timelock_and_with_votes_without_decimals_has_a_valid_campaign()
    {
        _node.Define(Governor, "timelock()", _ => null).Define(Governor, "quorumVotes()", 20)
            .Define(VotingToken, "decimals()", _ => null).Define(VotingToken, "totalSupply()", 500);
        var result = await _node.ImportAsync(new GovernorImporter(Governor));

        Assert.Equal(("0s", Origin.Read), Get(result, "timelock"));
        Assert.Equal(("20 token", Origin.Read), Get(result, "quorum"));
        result.LoadCampaign();
    }

    [Fact]
    public async Task A_token_that_the_governor_does_not_name_can_be_given()
    {
        var importer = new GovernorImporter(Governor) { Token = VotingToken };
        await _node.Define(Governor, "comp()", At(9)).FailAsync(importer, ImportFailure.InvalidInput);
        await _node.Define(Governor, "comp()", _ => null).FailAsync(_importer, ImportFailure.InvalidInput);

        Assert.Equal(Origin.Assumed, (await _node.ImportAsync(importer)).GetFact("token").Origin);
    }

    [Fact]
    public async Task Other_contracts_and_unsupported_settings_are_rejected()
    {
        await _node.FailAsync(new GovernorImporter(Timelock), ImportFailure.InvalidInput);
        await _node.Define(Governor, "votingPeriod()", 10_000_000).FailAsync(_importer, ImportFailure.InvalidInput);
        await _node.Define(Governor, "votingPeriod()", -1).FailAsync(_importer, ImportFailure.InvalidData);
        await DefineClock("mode=epoch", 5).FailAsync(_importer, ImportFailure.InvalidInput);
    }

    private static (string, Origin) Get(ImportResult result, string name) =>
        (result.GetParameter("dao", name).Value, result.GetParameter("dao", name).Origin);

    private FakeNode DefineClock(string mode, long now) =>
        _node.Define(Governor, "CLOCK_MODE()", _ => Text(mode)).Define(Governor, "clock()", now);
}
