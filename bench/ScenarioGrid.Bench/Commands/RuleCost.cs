using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Bench.Commands;

/// <summary>The CPU time of a sweep with a rule, relative to the same sweep with a component in C#.</summary>
internal static class RuleCost
{
    private const int Rounds = 9;

    private const string Component = "{kind: reference-stability-module, market: usdc, oracle: feed, venue: pool}";

    private const string Rule = """
        {kind: rule, every: 1m, cap: 3.5M USD, fee: 0.2 %, freezeBelow: 0.99 USD, reopenAbove: 0.995 USD,
              keeperDelay: 1m, fillTime: 10m, exposure: cap, start: {held: 0 USD, alarm: 0 s, frozen: 0},
              step: {
                alarm: "if(feed.price < freezeBelow, alarm + dt, 0)",
                frozen: (frozen or alarm > keeperDelay) and feed.price < reopenAbove,
                pays: pool.spot * (1 - fee) > usdc.price,
                minted: "if(pays and not frozen, (cap - held) * (1 - exp(-dt / fillTime)), 0)",
                held: held + minted},
              measures: {held: final}, losses: {shortfall: "held * max(1 - fee - usdc.price / 1 USD, 0)"},
              drives: {pool.sell: minted / 1 USD}}
        """;

    public static int Run()
    {
        foreach (var tick in new[] { "1m", "2m" })
        {
            var component = CreatePlan(Component, tick);
            var rule = CreatePlan(Rule, tick);

            // The first rounds wait for the JIT compiler.
            var ratios = Enumerable.Range(0, 2 * Rounds).Select(_ => Time(rule) / Time(component)).ToList();
            var sorted = ratios.TakeLast(Rounds).Order().ToList();
            Console.WriteLine(FormattableString.Invariant(
                $"tick {tick}: rule / component {sorted[Rounds / 2]:F2} ({sorted[0]:F2} to {sorted[^1]:F2})"));
        }

        return 0;
    }

    private static double Time(ScenarioPlan plan)
    {
        var start = Environment.CpuUsage.TotalTime;
        return CellRunner.Run(plan).FirstOrDefault(cell => cell.Error is not null) is { } failed
            ? throw new InvalidOperationException(failed.Error)
            : (Environment.CpuUsage.TotalTime - start).TotalSeconds;
    }

    private static ScenarioPlan CreatePlan(string module, string tick) => new(CampaignLoader.Parse(
        $$"""
        version: 1
        campaign: stability-module
        paths: 1024
        scenario:
          horizon: 12h
          tick: {{tick}}
          stressTick: {{tick}}
          instances:
            usdc: {kind: peg-market, runSpeed: 0 /yr}
            feed: {kind: push-feed, market: usdc, heartbeat: 24h, deviation: 0.25 %}
            gho: {kind: peg-market, supply: 35M token, runSpeed: 0 /yr}
            pool: {kind: stableswap-venue, market: gho, liquidity: 20M USD}
            gsm: {{module}}
          stress: [{at: 1h, shock: price-jump, market: usdc, size: -12 %, fall: 8h}]
        sweep: {gsm.cap: [1M USD, 2M USD, 4M USD, 8M USD]}
        """,
        ReferenceCampaign.Catalog));
}
