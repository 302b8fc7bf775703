using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Instances can modify the stress inputs of other instances, on top of any shocks.</summary>
public class StressInputTests
{
    private const string Guard =
        "guard: {kind: pause-guard, market: eth, priceHalfLife: 1s, reaction: 0s, hold: 1h, targets: [vaults, pool]}";

    [Fact]
    public void A_guard_pauses_its_targets_like_a_pause_shock()
    {
        var guarded = Values(Guard, "");
        Assert.All(guarded("guard.isPaused"), share => Assert.Equal(0.25, share, 1e-12));

        // The guard acts from the tick after the crash, whereas a shock takes effect in the tick of its onset.
        var paused = Values("", "- {at: 70m, shock: pause, target: pool, for: 1h}\n"
            + "    - {at: 70m, shock: pause, target: vaults, for: 1h}");
        Assert.Equal(paused("pool.isUp"), guarded("pool.isUp"));
        Assert.Equal(paused("vaults.badDebt"), guarded("vaults.badDebt"));
        Assert.NotEqual(Values("", "")("vaults.badDebt"), guarded("vaults.badDebt"));
    }

    [Fact]
    public void Pauses_from_a_shock_and_from_a_guard_add_up()
    {
        var both = Values(Guard, "- {at: 3h, shock: pause, target: pool, for: 30m}");
        // Of the four hours, the guard pauses the pool for one hour and the shock for half an hour.
        Assert.All(both("pool.isUp"), share => Assert.Equal(1 - 0.25 - 0.125, share, 1e-12));
    }

    /// <summary>
    /// The caps fall when 75 % of the pool's liquidity leaves. A lender without caps causes a warning.
    /// </summary>
    [Fact]
    public void A_steward_lowers_caps_with_the_depth_of_the_pool()
    {
        const string Steward = "steward: {kind: risk-steward, venue: pool, lenders: vaults, minimumDelay: 0s}";
        const string Flight = "- {at: 1h, shock: liquidity-flight, venue: pool, fraction: 75 %, halfLife: 0s}";
        Assert.All(Values(Steward, Flight)("steward.share"), share => Assert.Equal(0.343, share, 1e-12));
        var warnings = TestCampaigns.Parse(Text(Steward, Flight)).Warnings;
        var warning = Assert.Single(warnings, candidate => candidate.Code == "IDLE").Message;
        Assert.Equal("steward has no effect on vaults, which has no limit to lower; "
            + "set vaults.borrowCap or vaults.supplyCap", warning);
    }

    [Fact]
    public void A_guard_rejects_a_target_that_cannot_be_halted()
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(Text(Guard.Replace("pool]", "eth]", StringComparison.Ordinal), ""),
            BuiltInComponents.Catalog, problems);
        Assert.Contains("'eth' is a gbm-market, which has no inbox or stress input 'halted' that a pause-guard needs",
            Assert.Single(problems.Sorted()).Message, StringComparison.Ordinal);
    }

    private static Func<string, double[]> Values(string guard, string stress)
    {
        var campaign = TestCampaigns.Parse(Text(guard, stress));
        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign), 0);
        return name => values[campaign.Measures.ToList().FindIndex(m => m.Name == name)];
    }

    private static string Text(string guard, string stress) => $$"""
        version: 1
        campaign: stress-inputs
        paths: 16
        scenario:
          horizon: 4h
          tick: 10m
          stressTick: 10m
          instances:
            eth: {kind: gbm-market, volatility: 1 %/yr}
            pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 30 bps}
            vaults: {kind: cdp-lending, oracle: twap, router: pool, debt: 60M USD, policy: top-up}
            twap: {kind: twap-oracle, venue: pool, window: 30m}
            {{guard}}
          stress:
            - {at: 1h, shock: price-jump, market: eth, size: -40 %, fall: 0s, recovery: 24h}
            {{stress}}
        objectives:
          robustness: minimise vaults.badDebt.mean
        """;
}
