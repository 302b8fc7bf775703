using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>A rollup without <c>tvl</c> is only a chain.</summary>
public class RequiredAmountTests
{
    private const string Delay = "l2.delay.p95 < 1h";

    public static TheoryData<string, string, string> UsesOfFunds { get; } = new()
    {
        { "", "", "l2.stolen.p95 < 1M USD" },
        { "", "", "l2.quorumLoss < 1M USD" },
        { "", "{at: 1h, shock: bug-exploit, target: l2}", Delay },
        { "", "{at: 1h, shock: key-compromise, target: owner}", Delay },
        { "", "{at: 1h, attack: challenge-censorship, target: l2}", Delay },
        { "token: {kind: peg-market, bridge: l2}", "", Delay },
        { "fund: {kind: insurance-fund, covered: [l2]}", "", Delay },
    };

    [Theory]
    [MemberData(nameof(UsesOfFunds))]
    public void A_use_of_its_funds_is_refused_and_a_stored_campaign_gets_the_released_amount(
        string instance, string stress, string limit)
    {
        var text = Write(instance, stress, limit);
        var problems = new DiagnosticBag();

        Assert.Null(CampaignFile.Read(text, BuiltInComponents.Catalog, problems));
        var migrated = TestCampaigns.Parse(RequiredAmounts.Migrate(text, problems, BuiltInComponents.Catalog)!);

        Assert.Contains("l2.tvl", Assert.Single(problems.Sorted()).Message, StringComparison.Ordinal);
        var rollup = migrated.Instances.Single(spec => spec.Name == "l2");
        Assert.Equal(2e9, rollup.Values[rollup.Kind.IndexOf("tvl")]);
        Assert.False(migrated.IsDraft);
    }

    [Fact]
    public void An_amount_of_zero_backs_no_token()
    {
        var text = Write("token: {kind: peg-market, bridge: l2}", "", Delay)
            .Replace("chain: l1,", "chain: l1, tvl: 0 USD,");

        Assert.Null(CampaignFile.Read(text, BuiltInComponents.Catalog, new DiagnosticBag()));
    }

    [Fact]
    public void A_halt_needs_no_funds() =>
        Assert.NotNull(TestCampaigns.Parse(Write("", "{at: 1h, shock: chain-halt, chain: l2, for: 1h}", Delay)));

    private static string Write(string instance, string stress, string limit) => $$"""
        version: 1
        campaign: funds
        paths: 80
        scenario:
          horizon: 10d
          tick: 1h
          instances:
            l1: {kind: proof-of-stake-chain}
            owner: {kind: security-council}
            l2: {kind: optimistic-rollup, chain: l1, council: owner}
            {{instance}}
          stress: [{{stress}}]
        limits: [{{limit}}]
        """;
}
