using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Formulas.Probability;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Defences;

/// <summary>Two protocols, one of which may fall short.</summary>
public class InsuranceFundTests
{
    private static readonly InsuranceFund.Parameters Calm = new()
    {
        Capital = new(100), MeanClaim = new(1), ClaimRate = new(0), CapitalCost = new(0), TokenCost = new(0),
    };

    [Fact]
    public void It_pays_what_both_are_short_of_and_no_more_than_the_limit_each()
    {
        var (fund, harness) = Run(Calm with { Limit = new(30) });
        Step(fund, harness, 20, 50);
        Assert.Equal((20, 30, 20, 0), (Paid(fund, 0), Paid(fund, 1), fund.Unpaid.Span[0], fund.IsRuined.Span[0]));
        Step(fund, harness, 25, 20);
        Assert.Equal((10, 0, 35), (Paid(fund, 0), Paid(fund, 1), fund.Unpaid.Span[0]));
        Assert.Equal((0, 0), (fund.Promises[0].Span[0], fund.Promises[1].Span[0]));
        Assert.Equal((40, 30, 30), (fund.Funds.Span[0], fund.PaidTo[0].Span[0], fund.PaidTo[1].Span[0]));
    }

    [Fact]
    public void Too_little_money_is_shared_by_what_is_due()
    {
        var (fund, harness) = Run(Calm);
        Step(fund, harness, 150, 50);
        Assert.Equal((75, 25, 100), (Paid(fund, 0), Paid(fund, 1), fund.Unpaid.Span[0]));
        Assert.Equal((0, 1), (fund.Funds.Span[0], fund.IsRuined.Span[0]));
    }

    /// <summary>Half in a token whose price halves: a quarter of the money is gone before the claim comes.</summary>
    [Fact]
    public void A_fund_in_tokens_has_least_when_they_fall()
    {
        var (fund, harness) = Run(Calm with { TokenShare = new(0.5) });
        harness.Set(fund.Price, 0.5);
        Step(fund, harness, 100, 0);
        Assert.Equal((75, 25, 1), (Paid(fund, 0), fund.Unpaid.Span[0], fund.IsRuined.Span[0]));
    }

    /// <summary>Two claims of 1 a year with a loading of a half cost 3; money for half a claim covers 39 % of
    /// it.</summary>
    [Theory]
    [InlineData(1000, 3)]
    [InlineData(0.5, 3 * 0.3934693402873666)]
    [InlineData(0, 0)]
    public void Premiums_are_those_of_the_cover_there_is_money_for(double capital, double premium)
    {
        var (fund, harness) = Run(Calm with
        {
            Capital = new(capital), ClaimRate = new(2), Loading = new(0.5), CapitalCost = new(0.1),
            TokenShare = new(0.5), TokenCost = new(0.04),
        });
        harness.Step();
        Assert.Equal(0, fund.ClaimRatio.Span[0]);
        Assert.Equal(premium, fund.Premium.Span[0], 1e-12);
        Assert.Equal(premium + 0.07 * (capital + premium), fund.CoverCost.Span[0], 1e-9);
    }

    /// <summary>Cover for 13 a year that pays 26 in the first and nothing in the second costs in the end what it
    /// pays.</summary>
    [Fact]
    public void Cover_that_pays_more_than_it_costs_is_told()
    {
        var (fund, harness) = Run(Calm with { Capital = new(1000), ClaimRate = new(10), Loading = new(0.3) });
        Step(fund, harness, 26, 0);
        Assert.Equal(2, fund.ClaimRatio.Span[0], 1e-12);
        Step(fund, harness, 0, 0);
        Assert.Equal(1, fund.ClaimRatio.Span[0], 1e-12);
    }

    /// <summary>CL-8 and CL-9: numbers of an independent script of 40 digits, for a fund in units of the mean
    /// claim.</summary>
    [Fact]
    public void What_it_reckons_is_that_of_the_tables()
    {
        // Money for ten mean claims covers all of one but exp(-10).
        var (fund, _) = Run(Calm with { Capital = new(10), Loading = new(0.2), ClaimRate = new(3) });
        Reference.AssertClose(0.157396335698, fund.RuinOdds.Span[0], 5e-4);
        Reference.AssertClose(10.7063757046, fund.YearNeeded.Span[0], 1e-11);
        (fund, _) = Run(Calm with { MeanClaim = new(5), Loading = new(0.25) });
        Reference.AssertClose(109.550665867, fund.CapitalNeeded.Span[0], 1e-11);
        (fund, _) = Run(Calm with { Capital = new(5), Limit = new(0), ClaimRate = new(3) });
        Reference.AssertClose(1 - 0.814938772487, fund.YearShort.Span[0], 1e-11);
        Reference.AssertClose(0.378085256071, fund.YearUnpaid.Span[0], 1e-11);
    }

    /// <summary>CL-8 as it runs: 15.7 % of funds with ten mean claims and a loading of 20 % are ruined for good, seen
    /// over 800 claims in steps of a fiftieth of one.</summary>
    [Fact]
    public void As_many_funds_are_ruined_as_Cramer_and_Lundberg_say()
    {
        const int Paths = 4096, Claims = 800, Steps = 50;
        var fund = new InsuranceFund(Calm with { Capital = new(10), Loading = new(0.2), ClaimRate = new(1) });
        var harness = new Harness(fund, Paths, Tick.YearSeconds / Steps, lists: 1).Start();
        var random = new Random(1);
        var next = Enumerable.Range(0, Paths).Select(_ => Wait(random)).ToArray();
        for (var tick = 0; tick < Claims * Steps; tick++)
        {
            var due = fund.Shortfalls[0].Span;
            for (var path = 0; path < Paths; path++)
            {
                due[path] = 0;
                for (; next[path] < (tick + 1.0) / Steps; next[path] += Wait(random))
                {
                    due[path] += Wait(random);
                }
            }

            harness.Step();
        }

        var expected = fund.RuinOdds.Span[0];
        Assert.Equal(expected, fund.IsRuined.Mean(), 4 * Math.Sqrt(expected * (1 - expected) / Paths));
    }

    private static double Wait(Random random) => -Math.Log(1 - random.NextDouble());

    private static double Paid(InsuranceFund fund, int protocol) => fund.Payments[protocol].Span[0];

    private static void Step(InsuranceFund fund, Harness harness, double first, double second)
    {
        fund.Shortfalls[0].Span.Fill(first);
        fund.Shortfalls[1].Span.Fill(second);
        harness.Step();
    }

    /// <summary>A tick is a year.</summary>
    private static (InsuranceFund Fund, Harness Harness) Run(InsuranceFund.Parameters p)
    {
        var fund = new InsuranceFund(p);
        return (fund, new Harness(fund, seconds: Tick.YearSeconds).Set(fund.Price, 1).Start());
    }
}
