using System.Globalization;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Margin;
using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Tests.Analysis.Refinement;

public sealed class ChangeCostStepTests : IDisposable
{
    private const string Pair = "oracle: feed, router: pool";
    private const string Book = "positions: {file: positions.csv, assets: assets.csv}";
    private const string Options = "kind: portfolio-margin, surface: surface, " + Pair;

    private const string Assets = """
        asset,price,threshold,bonus,follows
        ETH,2000,0.8,0.05,ETH
        USDC,1,0.9,0.04,USD
        DAI,1,0,0,USD
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("cdp-lending", "liquidationThreshold", 0.8, 0.65, 0.8, 0.65)]
    [InlineData("compound-lending, borrowFactor: 60 %", "liquidationThreshold", 0.85, 0.7, 0.85, 0.7)]
    [InlineData("maker-lending", "liquidationRatio", 1.5, 1.8, 1 / 1.5, 1 / 1.8)]
    [InlineData("liquity-lending", "minimumRatio", 1.1, 1.4, 1 / 1.1, 1 / 1.4)]
    public void Synthetic_borrowers_of_today_bear_the_cost_whether_or_not_they_adapt(
        string kind, string parameter, double from, double to, double threshold, double newThreshold)
    {
        // A very large number of cohorts, with geometrically spaced collateral ratios and exponentially decaying debts.
        var lowest = 1.02 / threshold;
        double[] ratios = [.. Enumerable.Range(0, 100_000).Select(row => lowest * Math.Pow(6 / lowest, row / 1e5))];
        double SumWeights(IEnumerable<double> some) => some.Sum(ratio => Math.Exp(1 - ratio / lowest));
        var expected = 100e6 * SumWeights(ratios.Where(ratio => ratio * newThreshold < 1)) / SumWeights(ratios);
        Assert.InRange(expected, 10e6, 90e6);

        foreach (var adapts in new[] { "false", "true" })
        {
            var instance = $"kind: {kind}, {Pair}, debt: 100M USD, borrowersAdapt: {adapts}, "
                + "ratioDecay: 1, ratioHigh: 6, minInitialHealthFactor: 1.02";
            var cost = GetCost(instance, parameter, from, to);
            Assert.Equal(expected, cost.Liquidatable, tolerance: 5e3);
            Assert.Equal(100e6, cost.Total, tolerance: 1);
        }
    }

    [Fact]
    public void The_cost_grows_with_the_cut_and_does_not_depend_on_the_number_of_cohorts()
    {
        double GetDebt(int cohorts, double to) =>
            GetCost($"kind: cdp-lending, {Pair}, cohorts: {cohorts}", "liquidationThreshold", 0.83, to).Liquidatable;

        Assert.InRange(GetDebt(16, 0.8), 1, GetDebt(16, 0.75) / 4);
        Assert.Equal(GetDebt(128, 0.75), GetDebt(16, 0.75));
    }

    [Fact]
    public void A_whale_counts_in_full_once_its_own_ratio_is_crossed()
    {
        const string Lender = $"kind: cdp-lending, {Pair}, whales: 1, whaleShare: 20 %, whaleHealth: 1.01";

        Assert.Equal(0, GetCost(Lender, "liquidationThreshold", 0.8, 0.795).Liquidatable);
        Assert.Equal(20e6, GetCost(Lender, "liquidationThreshold", 0.8, 0.79).Liquidatable, tolerance: 1);
    }

    [Fact]
    public void A_higher_threshold_costs_nothing() =>
        Assert.Equal(0, GetCost($"kind: cdp-lending, {Pair}", "liquidationThreshold", 0.7, 0.8).Liquidatable);

    [Fact]
    public void A_critical_ratio_that_starts_recovery_mode_costs_what_the_simulation_finds_liquidatable()
    {
        var campaign = Load($"kind: liquity-lending, {Pair}, cohorts: 128", "criticalRatio", 1.5, 4);
        var simulated = CellRunner.Run(new ScenarioPlan(campaign), [1])[0]
            .At(campaign.IndexOfMeasure("subject.liquidatableAtStart"), 0, campaign.Statistics.Count).Value;

        Assert.True(simulated > 0);

        // The simulation counts whole cohorts, and the largest holds about 2 % of the debt.
        var cost = ChangeCostStep.Compute(campaign, 0, [1]).Single();
        Assert.Equal(simulated, cost.Liquidatable, tolerance: 0.02 * cost.Total);
    }

    [Theory]
    [InlineData("cdp-lending", false, false)]
    [InlineData("cdp-lending", false, true)]
    [InlineData("cdp-lending", true, false)]
    [InlineData("cdp-lending", true, true)]
    [InlineData("compound-lending", true, true)]
    public void A_real_book_costs_the_debt_of_the_accounts_that_cross_the_threshold(
        string kind, bool hasSeveralAssets, bool adapts)
    {
        // The last account is liquidatable before the change, so it is not part of its cost.
        var accounts = Enumerable.Range(0, 24)
            .Select(n => (Ether: 100.0, Stable: hasSeveralAssets ? 1000.0 * n : 0, Debt: 90_100.0 + 3000 * n))
            .Append((Ether: 1, Stable: 0, Debt: 1700))
            .ToList();
        var rows = accounts.Select((a, n) => FormattableString.Invariant(
            $"a{n},ETH,{a.Ether},0\na{n},DAI,0,{a.Debt}\n{(a.Stable > 0 ? $"a{n},USDC,{a.Stable:0},0\n" : "")}"));
        Write("positions.csv", "account,asset,supplied,borrowed\n" + string.Concat(rows));
        Write("assets.csv", kind == "cdp-lending" ? Assets : Assets.Replace("USDC,1,0.9,0.04", "USDC,1,0.9,0.05"));
        double GetDebtBelow(double threshold) =>
            accounts.Where(a => a.Ether * 2000 * threshold + a.Stable * 0.9 < a.Debt).Sum(a => a.Debt);
        var slots = hasSeveralAssets ? "oracles: {ETH: feed}, routers: {ETH: pool}" : Pair;
        var instance = $"kind: {kind}, {Book}, {slots}, borrowersAdapt: {(adapts ? "true" : "false")}";

        var cost = GetCost(instance, "assets.ETH.thresholdCut", 0, 0.15);

        Assert.True(GetDebtBelow(0.8) > 0);
        Assert.Equal(GetDebtBelow(0.65) - GetDebtBelow(0.8), cost.Liquidatable, tolerance: 1e-3);
        Assert.Equal(accounts.Sum(a => a.Debt), cost.Total, tolerance: 1e-3);
    }

    [Theory]
    [InlineData("perpetual-margin, router: pool, maintenanceFraction: 50 %", "initialMargin", 0.05, 0.2)]
    [InlineData("pool-perpetuals, market: eth", "maintenanceMargin", 0.025, 0.1)]
    public void Perpetual_positions_cost_the_value_between_the_two_maintenance_margins(
        string kind, string parameter, double from, double to)
    {
        // Each position is worth 200,000 USD. The margins are 1.5 %, 3.5 %, 5.5 % and so on.
        var rows = Enumerable.Range(0, 10).Select(n => FormattableString.Invariant(
            $"a{n},{(n % 2 == 0 ? 100 : -100)},2000,2000,{3000 + 4000 * n}\n"));
        Write("perpetuals.csv", "account,size,entryPrice,markPrice,collateral\n" + string.Concat(rows));

        var cost = GetCost($"kind: {kind}, oracle: feed, positions: {{file: perpetuals.csv}}", parameter, from, to);

        Assert.Equal((4 * 200_000, 10 * 200_000), (cost.Liquidatable, cost.Total));
    }

    [Fact]
    public void Generated_traders_of_today_bear_the_cost_even_if_they_adapt()
    {
        var margins = Enumerable.Range(0, 16).Select(n => 1 / (1.5 * Math.Exp(1.1 * Gaussian.Inverse((n + 0.5) / 16))));
        var expected = 2 * 500e6 / 16 * margins.Count(margin => margin < 0.6 * 0.4);

        var cost = GetCost($"kind: perpetual-margin, {Pair}, tradersAdapt: true", "initialMargin", 0.05, 0.4);

        Assert.Equal(expected, cost.Liquidatable, tolerance: 1);
        Assert.True(expected > 0);
    }

    [Fact]
    public void Option_accounts_cost_the_positions_whose_equity_is_below_the_new_margin()
    {
        var campaign = Load(Options + ", marginModel: grid-35", "priceRange", 0.1, 0.2);
        var plan = new ScenarioPlan(campaign);
        PortfolioMargin Start(long cell)
        {
            var instances = ScenarioFactory.CreateInstances(plan);
            ScenarioFactory.StartBlock(plan, plan.Cells.Settings(cell), instances, 0, null);
            return instances.Select(instance => instance.Component).OfType<PortfolioMargin>().Single();
        }

        var before = Start(0);
        var after = Start(1);
        var traders = new OptionTraders(new(), new(), isIsolated: false);
        var expected = Enumerable.Range(0, after.Maintenance.Rows)
            .Where(account => before.OptionAccounts.Equity(0, account)[0] < after.Maintenance[account, 0][0])
            .Sum(account => traders.Size(account / 4));

        var cost = ChangeCostStep.Compute(campaign, 0, [1]).Single();

        Assert.Equal(expected, cost.Liquidatable, tolerance: 1);
        Assert.InRange(cost.Liquidatable, 1, cost.Total - 1);
    }

    [Fact]
    public void Isolating_option_accounts_has_a_cost_and_merging_them_has_none()
    {
        var campaign = Load(Options + ", buffer: 1 %", "marginModel: [cross, isolated]");

        Assert.True(ChangeCostStep.Compute(campaign, 0, [1]).Single().Liquidatable > 0);
        Assert.Equal(0, ChangeCostStep.Compute(campaign, 1, [0]).Single().Liquidatable);
    }

    private ChangeCost GetCost(string instance, string parameter, double from, double to) =>
        ChangeCostStep.Compute(Load(instance, parameter, from, to), current: 0, [1]).Single();

    private Campaign Load(string instance, string parameter, double from, double to) => Load(
        instance, FormattableString.Invariant($"{parameter}: [{from}, {to}]"),
        string.Create(CultureInfo.InvariantCulture, $"current: {{subject.{parameter}: {from}}}"));

    private Campaign Load(string instance, string axis, string current = "") => CampaignLoader.Load(
        Write("campaign.yaml", $$"""
            version: 1
            campaign: change-cost
            paths: 8
            scenario:
              horizon: 10m
              tick: 5m
              instances:
                eth: {kind: heston-market, spot: 2000 USD}
                pool: {kind: constant-product-venue, market: eth, liquidity: 900M USD}
                feed: {kind: push-feed, market: eth}
                surface: {kind: volatility-surface, market: eth}
                subject: { {{instance}} }
            sweep:
              subject.{{axis}}
            {{current}}
            """),
        BuiltInComponents.Catalog);

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }
}
