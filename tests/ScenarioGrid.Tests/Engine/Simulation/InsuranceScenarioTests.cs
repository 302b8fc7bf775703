namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>An insurance fund covers a lender's shortfall after a crash.</summary>
public class InsuranceScenarioTests
{
    [Fact]
    public void Depositors_do_not_run_if_the_fund_covers_their_losses()
    {
        var uninsured = Run("0 USD");
        var covered = Run("100M USD");
        Assert.True(uninsured("fund.unpaid") > 1e6 && uninsured("vaults.haircut") > 0.01);
        Assert.Equal((0, 0), (uninsured("fund.paid"), uninsured("fund.coverCost")));
        Assert.Equal(0, covered("fund.unpaid"), 1.0);
        Assert.InRange(covered("fund.paid"), 0.9 * uninsured("fund.unpaid"), 1.1 * uninsured("fund.unpaid"));
        Assert.True(uninsured("vaults.depositFlight") > 0.5 && uninsured("vaults.withdrawalsBlocked") > 0.5);
        Assert.Equal(0, covered("vaults.depositFlight"), 0.01);
        Assert.Equal(0, covered("vaults.withdrawalsBlocked"), 0.01);
    }

    [Fact]
    public void A_fund_held_in_a_token_that_halves_pays_half_as_much()
    {
        var dollars = Run("2M USD");
        var tokens = Run("2M USD", "100 %");
        Assert.Equal(0.5, tokens("fund.paid") / dollars("fund.paid"), 0.05);
        Assert.True(tokens("fund.unpaid") > dollars("fund.unpaid"));
    }

    private static Func<string, double> Run(string capital, string tokens = "0 %") => CampaignRun.Means($$"""
        version: 1
        campaign: insurance
        description: Test.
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
                     depositRunSpeed: 4380 /yr, initialInsuranceFund: 1M USD, policy: top-up}
            fund: {kind: insurance-fund, covered: [vaults], market: eth, capital: {{capital}}, tokenShare: {{tokens}},
                   claimRate: 0.01 /yr}
          stress:
            - {at: 1d, shock: price-jump, market: eth, size: -50 %, fall: 1h, recovery: 0s}
        objectives:
          robustness: minimise fund.unpaid.mean
          efficiency: minimise fund.coverCost.mean
        """);
}
