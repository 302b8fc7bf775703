using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>Invariants of the loan book, tested on every lending protocol.</summary>
public class LoansTests
{
    public static TheoryData<string> Kinds =>
        ["cdp-lending", "compound-lending", "maker-lending", "maker-flip", "liquity-lending"];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Dollars_and_collateral_are_conserved(string kind)
    {
        var rig = new LendingRig(Create(kind), count: 90);
        BalanceChecker usd = new(rig.Lender, "usd", 8);
        BalanceChecker tokens = new(rig.Lender, "base", 8);
        for (var tick = 0; tick < 90; tick++)
        {
            StepWithDisturbances(rig, OscillatingMarket(depth: 0.9), tick);
            usd.Check();
            tokens.Check();
        }

        Assert.True(rig.TotalLiquidated.Min() > 0);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Cohorts_add_up_to_the_totals(string kind)
    {
        var rig = new LendingRig(Create(kind), count: 91);
        for (var tick = 0; tick < 90; tick++)
        {
            StepWithDisturbances(rig, OscillatingMarket(depth: 0.9), tick);
            var positions = Positions(rig.Lending);
            Assert.All(positions, q => Assert.True(q.Collateral >= 0 && q.Debt >= 0));
            Assert.Equal(positions.Sum(q => q.Debt) * rig.Lending.Borrowers.DebtIndex.Span[1],
                rig.Lending.Borrowers.BorrowersDebt.Span[1],
                1e-9 * 100e6);
            Assert.Equal(positions.Sum(q => q.Collateral), rig.Lending.Borrowers.Collateral.Span[1], 1e-9 * 1e6);
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Positions_with_health_above_one_are_never_liquidated(string kind)
    {
        var rig = new LendingRig(Create(kind, BorrowerPolicy.Passive), poolQuote: 1e9);
        var lending = rig.Lending;
        for (var tick = 0; tick < 60; tick++)
        {
            var before = Positions(lending);
            StepWithDisturbances(rig, OscillatingMarket(depth: 0.6), tick);
            if (rig.Lender is LiquityLending liquity
                && liquity.Redistributed.Span[1] + liquity.RecoveryMode.Span[1] > 0)
            {
                return;
            }

            var maxDebtPerToken =
                lending.OraclePrice.Span[1] / lending.Borrowers.DebtIndex.Span[1] * GetThreshold(kind);
            var after = Positions(lending).Select(q => q.Collateral).ToHashSet();
            Assert.All(before.Where(q => q.Collateral * maxDebtPerToken > q.Debt * (1 + 1e-12)),
                q => Assert.Contains(q.Collateral, after));
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Bad_debt_rises_with_the_size_of_the_fall_when_there_is_no_price_impact(string kind)
    {
        // All runs use the same random numbers and a pool so deep that sales do not move its price.
        var losses = new[] { 0.0, 0.25, 0.5, 0.75, 1.0, 1.25 }.Select(severity =>
        {
            var rig = new LendingRig(Create(kind, BorrowerPolicy.Passive, bidders: 1000), poolQuote: 1e13, count: 60);
            for (var tick = 0; tick < 60; tick++)
            {
                var fall = tick < 5 ? 0 : severity;
                rig.Step(_ => 200 * Math.Exp(-fall));
            }

            return rig.Lending.LoanPool.Waterfall.BadDebt.Span.ToArray();
        }).ToArray();
        for (var i = 1; i < losses.Length; i++)
        {
            Assert.All(losses[i].Zip(losses[i - 1]), q => Assert.True(q.First >= q.Second - 1e-3,
                $"{kind}: {q.First} after {q.Second} at severity {i}"));
        }

        Assert.True(losses[^1].Min() > losses[0].Max());
    }

    [Theory]
    [InlineData("compound-lending", 0.04)]
    [InlineData("maker-lending", 0.2)]
    [InlineData("liquity-lending", 0.03)]
    public void A_price_gap_within_the_collateral_buffer_leaves_no_bad_debt(string kind, double gap)
    {
        var rig = new LendingRig(Create(kind, BorrowerPolicy.Passive, latency: 0), poolQuote: 1e13, count: 60);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        for (var tick = 0; tick < 60; tick++)
        {
            rig.Step(_ => 200 * (1 - gap));
        }

        Assert.True(rig.TotalLiquidated[0] > 0, $"{rig.TotalLiquidated[0]}");
        Assert.Equal(0, rig.Lending.LoanPool.Waterfall.BadDebt.Span[0]);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Doubling_the_unit_of_money_doubles_every_amount_exactly(string kind)
    {
        LendingRig single = new(Create(kind, debt: 100e6), price: 200, poolQuote: 20e6, count: 60);
        LendingRig twice = new(Create(kind, debt: 200e6, scale: 2), price: 400, poolQuote: 40e6, count: 60);
        for (var tick = 0; tick < 60; tick++)
        {
            var price = 200 - 2.0 * tick;
            single.Step(_ => price);
            twice.Step(_ => 2 * price);
        }

        Assert.True(single.TotalLiquidated[0] > 0);
        Assert.Equal(2 * single.Lending.LoanPool.Waterfall.BadDebt.Span[0],
            twice.Lending.LoanPool.Waterfall.BadDebt.Span[0]);
        Assert.Equal(2 * single.Lending.Debt.Span[0], twice.Lending.Debt.Span[0]);
        Assert.Equal(2 * single.KeeperProfit, twice.KeeperProfit);
    }

    [Fact]
    public void Unliquidated_bad_debt_at_the_end_goes_through_the_loss_waterfall()
    {
        var rig = new LendingRig(Unconstrained.With(new { InitialInsuranceFund = 1e6 }), poolQuote: 1e12, count: 3);
        rig.Set(rig.Lending.Liquidators.Keepers.ChainIsUp, 0);
        for (var tick = 0; tick < 3; tick++)
        {
            rig.Step(_ => 80);
        }

        Assert.Equal(0, rig.Lending.LoanPool.BadDebtRealised.Span[0]);
        Assert.Equal(1e6, rig.Lending.LoanPool.Waterfall.InsuranceDraw.Span[0], 1000.0);
        Assert.Equal(rig.Lending.LoanPool.Waterfall.BadDebt.Span[0],
            rig.Lending.LoanPool.Waterfall.InsuranceDraw.Span[0] + rig.Lending.LoanPool.Uncovered.Span[0], 1.0);
        Assert.Equal(0, rig.Lending.LoanPool.Insurance.Span[0], 1000.0);
        Assert.Equal(0, rig.Lending.LoanPool.IsCovered.Span[0]);
    }

    [Theory]
    [InlineData("compound-lending", 26951037.583969515, 18364825.705949865, 874876.591975027)]
    [InlineData("maker-lending", 2717515.5569969756, 23220376.726748884, 27559802.197808824)]
    [InlineData("maker-flip", 445361.2780008375, 13173143.92348369, 20581367.15029214)]
    [InlineData("liquity-lending", 0, 39903348.37564413, 9744908.077079352)]
    public void A_fixed_seed_gives_the_pinned_result(string kind, double badDebt, double debt, double profit)
    {
        var rig = new LendingRig(Create(kind), count: 60);
        for (var tick = 0; tick < 60; tick++)
        {
            var price = 200 - 2.0 * tick;
            rig.Step(_ => price);
        }

        Assert.Equal((badDebt, debt, profit),
            (rig.Lending.LoanPool.Waterfall.BadDebt.Span[0], rig.Lending.Debt.Span[3], rig.KeeperProfit));
    }

    private static LendingCase OscillatingMarket(double depth) => new(new(), depth, Frequency: 0.15, GasPrice: 40);

    private static double GetThreshold(string kind) => kind switch
    {
        "cdp-lending" => 0.83,
        "compound-lending" => 0.895,
        "liquity-lending" => 1 / 1.1,
        _ => 1 / 1.5,
    };

    /// <summary>
    /// Creates a market of a kind with its default loan book. The scale multiplies its fixed dollar amounts. The kind
    /// "maker-flip" stands for maker-lending with English auctions.
    /// </summary>
    internal static Component Create(
        string kind, BorrowerPolicy policy = BorrowerPolicy.TopUp, double debt = 100e6, double scale = 1,
        double latency = 12, double bidders = 7.31, double capital = 50e6)
    {
        return kind switch
        {
            "cdp-lending" => new CdpLending(Set(new CdpLending.Parameters())),
            "compound-lending" => new CompoundLending(
                Set(new CompoundLending.Parameters { TargetReserves = new(5e6 * scale) })),
            "liquity-lending" => new LiquityLending(
                Set(new LiquityLending.Parameters { GasCompensation = new(200 * scale), PoolRefill = new(12) })),
            _ => new MakerLending(Set(new MakerLending.Parameters().With(new
            {
                Auction = kind == "maker-flip" ? AuctionKind.Flip : AuctionKind.Clip, Bidders = bidders,
                Hole = 35e6 * scale, Tip = 300 * scale, Dust = 5000 * scale,
            }))),
        };

        T Set<T>(T p)
            where T : notnull => (T)(p.With(new
            {
                Debt = debt, Policy = policy, KeeperLatency = latency, GasPolicy = KeeperGasPolicy.Dynamic,
                RateElasticity = 0, PositionSize = 50_000 * scale, KeeperCapital = capital * scale,
                InitialInsuranceFund = 1e6 * scale, MinInitialHealthFactor = 1.02, RatioHigh = 6, MintCapacity = 0,
            }));
    }
}
