using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>
/// A randomly generated market: its parameters, the depth and frequency of its price oscillation, and the gas price.
/// </summary>
internal sealed record LendingCase(CdpLending.Parameters Parameters, double Depth, double Frequency, double GasPrice);

/// <summary>Generators and helpers for tests of lending markets.</summary>
internal static class LendingCases
{
    /// <summary>An Aave market with passive borrowers and unconstrained keepers.</summary>
    public static CdpLending.Parameters Unconstrained { get; } = new CdpLending.Parameters().With(new
    {
        Policy = BorrowerPolicy.Passive, RateElasticity = 0, KeeperLatency = 0, KeeperCapital = 1e12,
        LiquidationsPerBlock = 10_000, CloseFactor = 1, InitialInsuranceFund = 0,
    });

    /// <summary>A Maker market with passive borrowers, instant keepers and Dutch auctions.</summary>
    public static MakerLending.Parameters Clip { get; } = new MakerLending.Parameters().With(new
    {
        Policy = BorrowerPolicy.Passive, GasPolicy = KeeperGasPolicy.Dynamic, KeeperLatency = 0,
        InitialInsuranceFund = 0, MintCapacity = 0, RateElasticity = 0, StabilityFee = 0, Hole = 1e12,
        Debt = 100e6,
    });

    /// <summary>The same Maker market with English auctions.</summary>
    public static MakerLending.Parameters Flip { get; } = Clip.With(new { Auction = AuctionKind.Flip });

    public static Gen<LendingCase> Cases { get; } =
        from threshold in Gen.Double[0.4, 0.9]
        from bonus in Gen.Double[0.0, 0.1]
        from cohorts in Gen.Int[2, 20]
        from policy in Gen.Int[0, 3]
        from rule in Gen.Int[0, 2]
        from responsiveShare in Gen.Double[0.0, 1]
        from latency in Gen.Double[0.0, 900]
        from logCapital in Gen.Double[4.0, 8]
        from utilisation in Gen.Double[0.3, 1]
        from releverageHealth in Gen.Double[1.5, 6]
        from depth in Gen.Double[0.1, 1.2]
        from frequency in Gen.Double[0.1, 0.6]
        from gas in Gen.Double[0.0, 300]
        select new LendingCase(
            new CdpLending.Parameters().With(new
            {
                LiquidationThreshold = threshold, LiquidationBonus = bonus, Cohorts = cohorts,
                Policy = (BorrowerPolicy)policy, ToxicStop = (ToxicRule)rule, ResponsiveShare = responsiveShare,
                KeeperLatency = latency, KeeperCapital = Math.Pow(10, logCapital),
                InitialUtilisation = utilisation, ReleverageHealthFactor = releverageHealth, SentinelGrace = 600,
                RateElasticity = 20,
            }),
            depth, frequency, gas);

    /// <summary>Runs one tick of an oscillating price, with an attack, stale prices and halts at fixed ticks.</summary>
    public static void StepWithDisturbances(LendingRig rig, LendingCase c, int tick)
    {
        rig.Set(rig.Lending.AttackCollateral, tick == 6 ? 20_000 : 0);
        rig.Set(rig.Lending.AttackDebt, tick == 6 ? 1e9 : 0);
        rig.Set(rig.Lending.PriceCheck.OracleIsValid, tick % 13 == 7 ? 0 : 1);
        rig.Set(rig.Lending.PriceCheck.OracleAge, tick % 11 == 9 ? 86_400 : 0);
        rig.Set(rig.Lending.Liquidators.Keepers.ChainIsUp, tick % 17 == 5 ? 0 : 1);
        rig.Set(rig.Lending.Liquidators.Keepers.GasCost.GasPrice, c.GasPrice);
        rig.Step(path => 200 * Math.Exp(c.Depth * (Math.Cos(c.Frequency * tick + 0.3 * path) - 1) * 0.6));
    }

    /// <summary>Returns the dollars in the pool and the insurance fund on path 1.</summary>
    public static double Usd(Loans lending) => lending.LoanPool.Cash.Span[1] + lending.LoanPool.Waterfall.Fund.Span[1];

    /// <summary>Returns all collateral that the lender holds on path 1.</summary>
    public static double Tokens(LendingRig rig) => rig.Lending.Borrowers.Collateral.Span[1]
        + rig.Lending.AttackerCollateral.Span[1] + ((CdpLending)rig.Lender).Treasury.Span[1];

    /// <summary>Returns the cohorts of path 1, with debts per unit of the debt index.</summary>
    public static (double Collateral, double Debt)[] Positions(Loans lending) =>
        [.. Enumerable.Range(0, lending.Borrowers.CohortDebt.Rows).Select(row =>
            (lending.Borrowers.CohortCollateral.AllRows[row * lending.Debt.Paths + 1],
             lending.Borrowers.CohortDebt.AllRows[row * lending.Debt.Paths + 1]))];

    /// <summary>Returns all outputs and pushed values of all paths, and asserts that they are finite.</summary>
    public static double[] Outputs(LendingRig rig)
    {
        var kind = BuiltInComponents.Catalog.Components.Values.Single(k => k.Type == rig.Lender.GetType());
        var ports = kind.Ports
            .Where(p => p.Kind is LaneKind.Output or LaneKind.Push)
            .Select(p => (p.Name, Values: ((Lane)p.Read(rig.Lender)).Span.ToArray())).ToArray();
        Assert.All(ports, p => Assert.True(p.Values.All(double.IsFinite), p.Name));
        return [.. ports.SelectMany(p => p.Values)];
    }

    /// <summary>Returns true if two values of a parameter give different outputs in some random market.</summary>
    public static bool AffectsOutputs(ComponentKind kind, ParameterInfo parameter)
    {
        // These cases have no book of positions. BorrowerDrawTests covers the parameter that needs one.
        if (parameter.Name == "largestBorrowerDraw")
        {
            return true;
        }

        var random = new Random(7);
        for (var attempt = 0; attempt < 2000; attempt++)
        {
            var values = kind.Parameters
                .Select(info => random.NextDouble() < 0.2 ? Draw(info) : info.Default)
                .ToArray();
            double[] other = [.. values];
            values[kind.IndexOf(parameter.Name)] = Draw(parameter);
            other[kind.IndexOf(parameter.Name)] = Draw(parameter);
            var market = new LendingCase(
                new(),
                Depth: 0.2 + random.NextDouble(),
                Frequency: 0.1 + 0.4 * random.NextDouble(),
                GasPrice: 300 * random.NextDouble());
            var areValid = !kind.Check(values).Concat(kind.Check(other)).Any();
            if (areValid && !Run(values, market).SequenceEqual(Run(other, market)))
            {
                return true;
            }
        }

        return false;

        double Draw(ParameterInfo info)
        {
            // A high power skews the draws towards the lower bound of parameters that span orders of magnitude.
            var power = info.High > 1000 * Math.Max(info.Low, 1) ? 8 : 1;
            var value = info.Low + (info.High - info.Low) * Math.Pow(random.NextDouble(), power);
            return info.IsInteger ? Math.Round(value) : value;
        }

        List<double> Run(double[] values, LendingCase market)
        {
            var rig = new LendingRig(kind.Create(values), count: 25);
            var trace = new List<double>();
            for (var tick = 0; tick < 25; tick++)
            {
                rig.Set(rig.Lending.Liquidators.Keepers.Halted, tick == 14 ? 1 : 0);
                StepWithDisturbances(rig, market, tick);
                trace.AddRange(Outputs(rig));
            }

            return trace;
        }
    }
}
