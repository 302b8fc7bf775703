using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests of the level <c>none</c>, with which a configuration adds or removes a part.</summary>
public class EmptySlotTests
{
    private const string Proposal = "current: {rollup.prover: none}\npresets: {proposal: {rollup.prover: provers}}";

    private const string WithProver = ", prover: provers";

    [Theory]
    [InlineData(WithProver, "sweep: {rollup.prover: [none, provers]}")]
    [InlineData("", "sweep: {rollup.prover: [none, provers]}")]
    [InlineData(", prover: none", "sweep: {\"roll*.prover\": [none, provers]}")]
    [InlineData(WithProver, Proposal)]
    [InlineData("", Proposal)]
    [InlineData("", "current: {}\npresets: {proposal: {rollup.prover: provers}}")]
    [InlineData(WithProver, "sweep: {rollup.prover: [none, provers], rollup.prover.provers: [1500]}")]
    public void Each_level_has_the_results_of_a_scenario_that_states_it(string slots, string sections)
    {
        var campaign = TestCampaigns.Parse(Create(slots, sections));
        var plan = new ScenarioPlan(campaign);

        var results = CellRunner.Run(plan).ToLookup(
            result => plan.Axes[0].FormatValue(plan.Cells.Settings(result.Cell)[0]),
            result => result.At(campaign.IndexOfMeasure("rollup.proofCost"), 0, campaign.Statistics.Count).Value);

        Assert.All(results["none"].DefaultIfEmpty(-1), cost => Assert.Equal(GetCost(Create("")), cost));
        Assert.All(results["provers"].DefaultIfEmpty(-1), cost => Assert.Equal(GetCost(Create(WithProver)), cost));
        Assert.NotEqual(results["none"].First(), results["provers"].First());
    }

    [Theory]
    [InlineData("rollup.prover=none", "")]
    [InlineData("rollup.prover=provers", WithProver)]
    public void An_override_empties_or_fills_a_slot(string setting, string expected)
    {
        var changed = TestCampaigns.Parse(Create(expected == "" ? WithProver : "")).WithOverrides([setting]);

        Assert.Equal(GetCost(Create(expected)), CampaignRuns.RunMeans(changed)("rollup.proofCost"));
    }

    [Fact]
    public void A_stress_case_can_remove_a_part()
    {
        var campaign = TestCampaigns.Parse(Create(WithProver, "uncertainties: {rollup.prover: [none]}"));
        var wiring = new ScenarioPlan(campaign).WiringVariants;
        bool HasProver(double[] settings) =>
            wiring.ResolveSlots(settings).Single(instance => instance.Name == "rollup").Slots.ContainsKey("prover");

        Assert.True(HasProver([.. campaign.StressCases.BaseValues]));
        Assert.False(HasProver([campaign.StressCases.Axes[0].Value(0)]));
    }

    [Fact]
    public void A_filter_selects_the_configurations_without_the_part()
    {
        var campaign = TestCampaigns.Parse(Create("", "sweep: {rollup.prover: [provers, none]}"));

        var overrides = CellFilter.CreateOverrides(campaign, ["rollup.prover=none"], new DiagnosticBag());

        var plan = new ScenarioPlan(campaign.WithOverrides(overrides));
        Assert.Equal((1, "none"), (plan.Cells.Count, plan.Axes[0].FormatValue(plan.Cells.Settings(0)[0])));
    }

    [Theory]
    [InlineData("rollup.prover", "provers", true)]
    [InlineData("rollup.chain", "chain", false)]
    public void What_if_offers_none_for_an_optional_slot(string slot, string instance, bool isOptional)
    {
        var text = Create(WithProver, $"current: {{{slot}: {instance}}}\nsweep: {{{slot}: [{instance}]}}");
        var inputs = new WhatIfInputs(TestCampaigns.Parse(text));

        Assert.Equal(isOptional, inputs.All.Single(input => input.Name == slot).Choices.Contains("none"));
        if (isOptional)
        {
            var changed = TestCampaigns.Parse(WhatIfEditor.Apply(inputs, [new(EditKind.Proposed, slot, "none")]));
            var settings = new ScenarioPlan(changed).Cells.Settings(changed.Proposal!.Value);
            Assert.Equal("none", changed.Sweep.Axes[0].FormatValue(settings[0]));
        }
    }

    [Theory]
    [InlineData("", "sweep: {rollup.chain: [none, chain]}", "CHOICE")]
    [InlineData("", "sweep: {guard.market: [none, eth]}", "MISSING_KEY")]
    [InlineData("", "sweep: {chain.market: [none, eth]}", "UNKNOWN_REF")]
    [InlineData(WithProver, Proposal + "\nobjectives: {wait: minimise rollup.prover.queue.mean}", "UNKNOWN_REF")]
    public void A_slot_that_something_needs_cannot_be_empty(string slots, string sections, string code)
    {
        const string Others = """
                guard: {kind: pause-guard, targets: bridge, market: eth}
                bridge: {kind: multisig-bridge, market: chain.market}

            """;
        var problems = new DiagnosticBag();

        CampaignFile.Read(Create(slots, Others + sections), BuiltInComponents.Catalog, problems);

        Assert.Equal(code, Assert.Single(problems.Sorted()).Code);
        Assert.Contains("none", problems.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_instance_that_is_named_none_still_fills_a_slot()
    {
        var text = Create(", prover: none").Replace("provers: {", "none: {", StringComparison.Ordinal);

        Assert.True(GetCost(text) > GetCost(Create("")));
    }

    private static double GetCost(string text) => CampaignRuns.RunMeans(TestCampaigns.Parse(text))("rollup.proofCost");

    private static string Create(string slots, string sections = "") => $$"""
        version: 1
        campaign: empty-slots
        paths: 8
        limits: [rollup.annualLoss < 30M USD]
        scenario:
          horizon: 8h
          tick: 2h
          instances:
            eth: {kind: gbm-market}
            chain: {kind: proof-of-stake-chain, market: eth}
            provers: {kind: prover-fleet, chain: chain, provers: 1500}
            rollup: {kind: optimistic-rollup, chain: chain, tvl: 1B USD, immutable: true{{slots}}}
        {{sections}}

        """;
}
