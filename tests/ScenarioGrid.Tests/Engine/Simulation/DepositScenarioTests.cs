namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>The reaction of depositors when a crash leaves their lender with bad debt.</summary>
public class DepositScenarioTests
{
    [Fact]
    public void Bad_debt_starts_a_bank_run_that_blocks_withdrawals_and_raises_rates()
    {
        var bankRun = Run(runSpeed: "4380 /yr", fall: "-50 %");
        var noRun = Run(runSpeed: "0 /yr", fall: "-50 %");
        Assert.True(noRun("vaults.haircut") > 0.005, $"haircut {noRun("vaults.haircut")}");
        Assert.True(bankRun("vaults.depositFlight") > 0.1, $"flight {bankRun("vaults.depositFlight")}");
        Assert.True(bankRun("vaults.withdrawalQueue") > 1e6, $"queue {bankRun("vaults.withdrawalQueue")}");
        Assert.True(bankRun("vaults.withdrawalsBlocked") > noRun("vaults.withdrawalsBlocked") + 0.1);
        Assert.True(bankRun("vaults.borrowRate") > 2 * noRun("vaults.borrowRate"));

        // Early withdrawals are paid in full, which increases the haircut of the remaining depositors.
        Assert.True(bankRun("vaults.haircut") > 1.05 * noRun("vaults.haircut"));
        Assert.Equal(0, noRun("vaults.depositFlight"));
    }

    [Fact]
    public void Depositors_do_not_run_from_a_lender_without_losses()
    {
        var noCrash = Run("4380 /yr", "0 %");
        Assert.Equal(0, noCrash("vaults.depositFlight"), 0.001);
        Assert.Equal(0, noCrash("vaults.withdrawalQueue"));
    }

    private static Func<string, double> Run(string runSpeed, string fall) => CampaignRun.Means($$"""
        version: 1
        campaign: run
        description: Test.
        seed: 7
        paths: 32
        scenario:
          horizon: 3d
          tick: 5m
          instances:
            token: {kind: gbm-market, spot: 400 USD, volatility: 50 %/yr}
            pool: {kind: constant-product-venue, market: token, liquidity: 5M USD}
            twap: {kind: twap-oracle, venue: pool, window: 30m}
            vaults: {kind: cdp-lending, oracle: twap, router: pool, debt: 50M USD, cohorts: 16, policy: top-up,
                     initialInsuranceFund: 0 USD, depositRunSpeed: {{runSpeed}}}
          stress:
            - {at: 12h, shock: price-jump, market: token, size: {{fall}}, fall: 1h, recovery: 0s}
        objectives:
          robustness: minimise vaults.badDebt.mean
          efficiency: maximise vaults.capitalEfficiency.mean
        """);
}
