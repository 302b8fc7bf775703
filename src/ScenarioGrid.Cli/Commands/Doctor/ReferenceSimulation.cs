using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Commands.Doctor;

/// <summary>A small campaign with known results. It covers random numbers, trading, liquidations and statistics.
/// </summary>
internal static class ReferenceSimulation
{
    /// <summary>The result hash on Linux x64. A test fails with the new value when one of the models changes.</summary>
    public const string Hash = "3ca5bff6a110584fcaf447ceec46fcc6cace5b52586ff214bd475a3753996a02";

    private const string Text = """
        version: 1
        campaign: doctor
        seed: 1
        paths: 64
        scenario:
          horizon: 6h
          tick: 5m
          stressTick: 5m
          instances:
            eth: {kind: merton-jump-market, spot: 2000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 60M USD}
            router: {kind: optimal-router, chain: chain, venues: [pool]}
            twap: {kind: twap-oracle, chain: chain, venue: pool, window: 30m}
            lending: {kind: cdp-lending, chain: chain, oracle: twap, router: router, debt: 100M USD,
                      initialInsuranceFund: 1M USD, policy: top-up}
          stress:
            - {at: 1h, shock: price-jump, market: eth, size: -40 %, fall: 30m, recovery: 24h}
        objectives:
          losses: minimise lending.badDebt.mean
          volume: maximise pool.volume.mean
        """;

    public static Campaign Read()
    {
        var problems = new DiagnosticBag();
        return CampaignFile.Read(Text, BuiltInComponents.Catalog, problems)
            ?? throw new InvalidOperationException(problems.ToString());
    }

    /// <summary>Simulates the campaign and compares the hash of its results with the expected one.</summary>
    public static Diagnosis Check(string expectedHash, CancellationToken stop)
    {
        var result = CellRunner.Run(new ScenarioPlan(Read()), [0], cancellationToken: stop)[0];
        var hash = CellResult.Hash([result]);
        return result.Error is null && hash == expectedHash
            ? Diagnosis.Pass($"a small simulation matches the reference ({hash[..8]})")
            : Diagnosis.Fail(result.Error ?? $"a small simulation has the hash {hash} instead of {expectedHash}",
                "Reinstall the tool from unchanged sources. If the check still fails, report this output, and do not "
                + "add this machine to a cluster.");
    }
}
