namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A lender that a crash leaves with a hole, and a fund that covers it.</summary>
public class InsuranceScenarioTests
{
    [Fact]
    public void Nobody_runs_where_a_fund_makes_depositors_whole()
    {
        var (bare, covered) = (Run("0 USD"), Run("100M USD"));
        Assert.True(bare("fund.unpaid") > 1e6 && bare("vaults.haircut") > 0.01);
        Assert.Equal((0, 0), (bare("fund.paid"), bare("fund.coverCost")));
        Assert.Equal(0, covered("fund.unpaid"), 1.0);
        Assert.InRange(covered("fund.paid"), 0.9 * bare("fund.unpaid"), 1.1 * bare("fund.unpaid"));
        Assert.True(bare("vaults.depositFlight") > 0.5 && bare("vaults.withdrawalsBlocked") > 0.5);
        Assert.Equal(0, covered("vaults.depositFlight"), 0.01);
        Assert.Equal(0, covered("vaults.withdrawalsBlocked"), 0.01);
    }

    [Fact]
    public void A_fund_that_holds_the_token_which_fell_is_half_as_large()
    {
        var (dollars, tokens) = (Run("2M USD"), Run("2M USD", "100 %"));
        Assert.Equal(0.5, tokens("fund.paid") / dollars("fund.paid"), 0.05);
        Assert.True(tokens("fund.unpaid") > dollars("fund.unpaid"));
    }

    private static Func<string, double> Run(string capital, string tokens = "0 %") => CampaignRun.Means($$"""
        version: 1
        campaign: insurance
        about: Test.
        seed: 7
        paths: 32
        scenario:
          horizon: 10d
          tick: 1h
          instances:
            eth: {kind: gbm-market, spot: 3000 USD, volatility: 20 %/yr}
            chain: {kind: proof-of-stake-chain}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 40M USD}
            feed: {kind: push-feed, chain: chain, market: eth}
            vaults: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 100M USD,
                     depositRunSpeed: 4380 /yr}
            fund: {kind: insurance-fund, covered: [vaults], market: eth, capital: {{capital}}, tokenShare: {{tokens}},
                   claimRate: 0.01 /yr}
          stress:
            - {at: 1d, shock: price-jump, market: eth, size: -50 %, fall: 1h, recovery: 0s}
        objectives:
          robustness: minimise fund.unpaid.mean
          efficiency: minimise fund.coverCost.mean
        """);
}
