using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Defences;

/// <summary>Tests of a fund that covers two protocols.</summary>
public class InsuranceFundTests
{
    private static readonly InsuranceFund.Parameters FreeCover = new()
    {
        Capital = new(100), MeanClaim = new(1), ClaimRate = new(0), CapitalCost = new(0), TokenCost = new(0),
    };

    [Fact]
    public void The_fund_pays_each_shortfall_up_to_the_limit_per_protocol()
    {
        var (fund, harness) = Run(FreeCover with { Limit = new(30) });
        ReportShortfalls(fund, harness, first: 20, second: 50);
        Assert.Equal((20, 30, 20, 0), (Paid(fund, 0), Paid(fund, 1), fund.Unpaid.Span[0], fund.IsRuined.Span[0]));
        ReportShortfalls(fund, harness, first: 25, second: 20);
        Assert.Equal((10, 0, 35), (Paid(fund, 0), Paid(fund, 1), fund.Unpaid.Span[0]));
        Assert.Equal((0, 0), (fund.RemainingCover[0].Span[0], fund.RemainingCover[1].Span[0]));
        Assert.Equal((40, 30, 30), (fund.Funds.Span[0], fund.PaidTo[0].Span[0], fund.PaidTo[1].Span[0]));
    }

    [Fact]
    public void Insufficient_capital_is_shared_in_proportion_to_the_claims()
    {
        var (fund, harness) = Run(FreeCover);
        ReportShortfalls(fund, harness, first: 150, second: 50);
        Assert.Equal((75, 25, 100), (Paid(fund, 0), Paid(fund, 1), fund.Unpaid.Span[0]));
        Assert.Equal((0, 1), (fund.Funds.Span[0], fund.IsRuined.Span[0]));
    }

    /// <summary>
    /// Half of the fund is in a token whose price halves, so a quarter of the capital is lost before the claim is paid.
    /// </summary>
    [Fact]
    public void A_fund_held_in_tokens_can_pay_less_after_the_token_falls()
    {
        var (fund, harness) = Run(FreeCover with { TokenShare = new(0.5) });
        harness.Set(fund.Price, 0.5);
        ReportShortfalls(fund, harness, first: 100, second: 0);
        Assert.Equal((75, 25, 1), (Paid(fund, 0), fund.Unpaid.Span[0], fund.IsRuined.Span[0]));
    }

    /// <summary>
    /// Two claims of 1 per year with a loading of 50 % cost 3. A capital of half a claim covers 39 % of the expected
    /// claim.
    /// </summary>
    [Theory]
    [InlineData(1000, 3)]
    [InlineData(0.5, 3 * 0.3934693402873666)]
    [InlineData(0, 0)]
    public void Premiums_are_charged_only_for_cover_that_the_capital_can_pay(double capital, double premium)
    {
        var (fund, harness) = Run(FreeCover with
        {
            Capital = new(capital), ClaimRate = new(2), Loading = new(0.5), CapitalCost = new(0.1),
            TokenShare = new(0.5), TokenCost = new(0.04),
        });
        harness.Step();
        Assert.Equal(0, fund.ClaimRatio.Span[0]);
        Assert.Equal(premium, fund.Premium.Span[0], 1e-12);

        // The required return is 7 %, the mean of 10 % on dollars and 4 % on tokens.
        Assert.Equal(premium + 0.07 * (capital + premium), fund.CoverCost.Span[0], 1e-9);
    }

    /// <summary>
    /// Cover costs 13 per year. It pays 26 in the first year and nothing in the second, so the claim ratio falls from 2
    /// to 1.
    /// </summary>
    [Fact]
    public void The_claim_ratio_compares_cumulative_claims_with_cumulative_cost()
    {
        var (fund, harness) = Run(FreeCover with { Capital = new(1000), ClaimRate = new(10), Loading = new(0.3) });
        ReportShortfalls(fund, harness, first: 26, second: 0);
        Assert.Equal(2, fund.ClaimRatio.Span[0], 1e-12);
        ReportShortfalls(fund, harness, first: 0, second: 0);
        Assert.Equal(1, fund.ClaimRatio.Span[0], 1e-12);
    }

    /// <summary>
    /// The values were computed independently to 40 digits, for a fund measured in units of the mean claim.
    /// </summary>
    [Fact]
    public void The_closed_form_measures_match_the_reference_values()
    {
        // A capital of ten mean claims covers all but exp(-10) of the expected claim.
        var (fund, _) = Run(FreeCover with { Capital = new(10), Loading = new(0.2), ClaimRate = new(3) });
        Reference.AssertClose(0.157396335698, fund.RuinProbability.Span[0], 5e-4);
        Reference.AssertClose(10.7063757046, fund.AnnualRequiredCapital.Span[0], 1e-11);
        (fund, _) = Run(FreeCover with { MeanClaim = new(5), Loading = new(0.25) });
        Reference.AssertClose(109.550665867, fund.RequiredCapital.Span[0], 1e-11);
        (fund, _) = Run(FreeCover with { Capital = new(5), Limit = new(0), ClaimRate = new(3) });
        Reference.AssertClose(1 - 0.814938772487, fund.AnnualShortfallProbability.Span[0], 1e-11);
        Reference.AssertClose(0.378085256071, fund.AnnualExpectedDeficit.Span[0], 1e-11);
    }

    /// <summary>
    /// By the formula, 15.7 % of funds with a capital of ten mean claims and a loading of 20 % are eventually ruined.
    /// The run covers 800 claims, with 50 ticks per claim.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void The_simulated_ruin_frequency_matches_the_Cramer_Lundberg_formula()
    {
        const int Paths = 4096;
        const int Claims = 800;
        const int Steps = 50;
        var fund = new InsuranceFund(FreeCover with { Capital = new(10), Loading = new(0.2), ClaimRate = new(1) });
        var harness = new Harness(fund, Paths, Tick.SecondsPerYear / Steps, lists: 1).Start();
        var random = new Random(1);
        var nextClaimTime = Enumerable.Range(0, Paths).Select(_ => DrawExponential(random)).ToArray();
        for (var tick = 0; tick < Claims * Steps; tick++)
        {
            var due = fund.Shortfalls[0].Span;
            for (var path = 0; path < Paths; path++)
            {
                due[path] = 0;
                for (; nextClaimTime[path] < (tick + 1.0) / Steps; nextClaimTime[path] += DrawExponential(random))
                {
                    due[path] += DrawExponential(random);
                }
            }

            harness.Step();
        }

        var expected = fund.RuinProbability.Span[0];
        Assert.Equal(expected, fund.IsRuined.Mean(), 4 * Math.Sqrt(expected * (1 - expected) / Paths));
    }

    private static double DrawExponential(Random random) => -Math.Log(1 - random.NextDouble());

    private static double Paid(InsuranceFund fund, int protocol) => fund.Payments[protocol].Span[0];

    private static void ReportShortfalls(InsuranceFund fund, Harness harness, double first, double second)
    {
        fund.Shortfalls[0].Span.Fill(first);
        fund.Shortfalls[1].Span.Fill(second);
        harness.Step();
    }

    /// <summary>Starts a fund with ticks of one year.</summary>
    private static (InsuranceFund Fund, Harness Harness) Run(InsuranceFund.Parameters p)
    {
        var fund = new InsuranceFund(p);
        return (fund, new Harness(fund, seconds: Tick.SecondsPerYear).Set(fund.Price, 1).Start());
    }
}
