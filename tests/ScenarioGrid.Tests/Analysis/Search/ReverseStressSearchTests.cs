using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Search;

public class ReverseStressSearchTests
{
    /// <summary>
    /// A loan is insolvent once selling its collateral into a constant-product pool no longer covers its debt. The
    /// expected price falls were computed independently.
    /// </summary>
    [Theory]
    [InlineData(10_000, 12e6, 0.37)]
    [InlineData(50_000, 60e6, 0.25)]
    public async Task The_search_finds_the_price_fall_that_makes_a_loan_insolvent(
        double collateral, double debt, double fall)
    {
        const double Price = 2000;
        const double PoolTokens = 200_000;

        // Each unit of severity is a price fall of 10 %.
        var search = Search(
            [10], s => Price * (1 - s[0] / 10) * PoolTokens * collateral / (PoolTokens + collateral) - debt);

        var point = Assert.Single(await search.SearchSingleAsync())!;

        Assert.Equal(fall, point.Evaluation.Distance / 10, 0.005);
        Assert.InRange(fall, point.LastPassDistance / 10, point.FirstFailureDistance / 10);
    }

    [Fact]
    public async Task Progress_brackets_the_breaking_point_and_bounds_the_remaining_cases()
    {
        var reports = new List<ReverseStressProgress>();
        var search = Search([10, 10], s => 2.3 - s[0] - 2 * s[1], reports.Add);

        await search.SearchCombinedAsync(await search.SearchSingleAsync());

        var brackets = reports.Where(r => r.Phase == SearchPhase.SingleStresses).Select(r => r.Brackets[0]).ToList();
        var widths = brackets.Select(bracket => Math.Round(bracket.High - bracket.Low, 9));
        Assert.Equal([double.PositiveInfinity, 1, 0.2, 0.04], widths);
        Assert.All(brackets, bracket => Assert.InRange(2.3, bracket.Low, bracket.High));
        Assert.All(reports, r => Assert.InRange(reports[^1].CasesDone, r.CasesDone, r.CasesDone + r.MaxCasesLeft));
        Assert.Equal(0, reports[^1].MaxCasesLeft);
    }

    /// <summary>
    /// The nearest point of the plane a * x + b * y + c * z = 3 is at the distance 3 / sqrt(a^2 + b^2 + c^2).
    /// </summary>
    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(3, 1, 0)]
    [InlineData(1, 0.2, 0.1)]
    public async Task The_combined_search_finds_the_nearest_point_of_a_linear_boundary(double a, double b, double c)
    {
        var search = Search([16, 16, 16], s => 3 - a * s[0] - b * s[1] - c * s[2]);

        var alone = await search.SearchSingleAsync();
        var together = await search.SearchCombinedAsync(alone);

        Assert.Equal(3 / a, alone[0]!.Evaluation.Distance, 0.05 * 3 / a);
        Assert.Equal(3 / Math.Sqrt(a * a + b * b + c * c), together!.Evaluation.Distance, 0.03 * 3);
    }

    [Theory]
    [InlineData(0.6, 1)]
    [InlineData(2.5, 4)]
    [InlineData(7, 16)]
    public async Task A_scan_ends_soon_after_its_first_failure(double breakingPoint, double furthest)
    {
        var tried = new List<double>();
        var search = Search([16], s =>
        {
            tried.Add(s[0]);
            return breakingPoint - s[0];
        });

        var point = Assert.Single(await search.SearchSingleAsync())!;

        Assert.Equal(breakingPoint, point.Evaluation.Distance, 0.02 * breakingPoint);
        Assert.Equal(furthest, tried.Max());
    }

    /// <summary>The first failing case is reported, although a more severe case passes again.</summary>
    [Fact]
    public async Task A_failure_between_two_passing_ranges_is_found()
    {
        var point = Assert.Single(await Search([4], s => s[0] is >= 1 and <= 2 ? -1 : 1).SearchSingleAsync())!;

        Assert.Equal(1, point.Evaluation.Distance, 0.3);
    }

    [Fact]
    public async Task A_configuration_that_always_passes_has_no_breaking_point()
    {
        var search = Search([2, 16], _ => 1);

        Assert.All(await search.SearchSingleAsync(), Assert.Null);
        Assert.Null(await search.SearchCombinedAsync([null, null]));
    }

    /// <summary>
    /// Creates a search whose only limit is that the equity, a function of the severities, is not negative.
    /// </summary>
    private static ReverseStressSearch Search(double[] maxSeverities, Func<double[], double> getEquity,
        Action<ReverseStressProgress>? progress = null)
    {
        StressEvaluation Evaluate(double[] severities)
        {
            Assert.All(severities.Zip(maxSeverities), pair => Assert.InRange(pair.First, 0, pair.Second + 1e-9));
            var equity = getEquity(severities);
            var estimate = new Estimate(equity, equity, equity, 0, 1);
            var verdict = LimitVerdict.Evaluate("equity >= 0", estimate, Comparison.GreaterOrEqual, 0);
            return new StressEvaluation(severities, new CellResult(0, [], null), [verdict]);
        }

        return new ReverseStressSearch(
            maxSeverities, (cases, _) => Task.FromResult<IReadOnlyList<StressEvaluation>>([.. cases.Select(Evaluate)]))
        {
            Progress = progress,
        };
    }
}
