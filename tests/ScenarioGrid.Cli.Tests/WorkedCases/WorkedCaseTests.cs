using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.WorkedCases;

/// <summary>Tests of the measures against the independent answers in <c>tests/cases/worked</c>.</summary>
public class WorkedCaseTests
{
    private static readonly string Folder = Repository.Path("tests", "cases", "worked");

    private static readonly Dictionary<string, Lazy<WorkedCase>> Cases = Directory
        .GetFiles(Folder, "*.yaml", SearchOption.AllDirectories)
        .ToDictionary(path => Path.GetRelativePath(Folder, path), path => new Lazy<WorkedCase>(() => new(path)));

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_campaign_gives_the_answers_of_its_header(string name) =>
        Assert.All(Cases[name].Value.Run(), row => Assert.True(row.Answer.Admits(row.Mean), $"It is {row.Mean}."));

    [Theory]
    [InlineData("bridges/fast-refill", RunStatus.Pass)]
    [InlineData("bridges/slow-refill", RunStatus.Fail)]
    [InlineData("bridges/held-transfers", RunStatus.Fail)]
    [InlineData("bridges/halt-with-a-fast-refill", RunStatus.Fail)]
    [InlineData("bridges/recorded-burst", RunStatus.Fail)]
    [InlineData("bridges/recorded-burst-fits", RunStatus.Pass)]
    [InlineData("defences/paused-lender", RunStatus.Fail)]
    [InlineData("rollups/corrupted-parent", RunStatus.Fail)]
    [InlineData("governance/low-quorum", RunStatus.Pass)]
    [InlineData("governance/quorum-above-turnout", RunStatus.Fail)]
    [InlineData("governance/unreachable-quorum", RunStatus.Fail)]
    public async Task A_limit_on_the_harm_to_honest_users_decides_the_status(string name, RunStatus expected)
    {
        var campaign = CampaignLoader.Load(Path.Combine(Folder, name + ".yaml"), BuiltInComponents.Catalog);

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        Assert.Equal(expected, result.Assessment.Status);
    }

    [Fact]
    public async Task Every_deciding_measure_has_an_ordinary_answer_and_one_under_shortage()
    {
        using var shipped = new ShippedCampaigns();
        var deciding = (await shipped.LoadAsync()).SelectMany(KindMeasure.FindDeciding).Distinct();
        var answers = GetAnswers();

        var lacking = deciding.Where(measure => !AreComplete([.. answers[measure]])).Select(m => m.ToString()).ToList();

        Assert.True(lacking.Count == 0, $"These lack cases: {string.Join(", ", lacking)}");
    }

    [Fact]
    public void The_list_for_the_reference_pages_matches_the_cases()
    {
        var path = Repository.Path("src", "ScenarioGrid.Models", "WorkedMeasures.txt");
        var lines = GetAnswers().Select(Format).Order(StringComparer.Ordinal).ToArray();
        if (Environment.GetEnvironmentVariable("SCENARIOGRID_UPDATE_SNAPSHOTS") == "1")
        {
            File.WriteAllText(path, string.Join('\n', lines) + "\n");
        }

        Assert.Equal(lines, File.ReadAllLines(path));
    }

    private static ILookup<KindMeasure, WorkedCase.Answer> GetAnswers() => Cases.Values
        .SelectMany(worked => worked.Value.Answers)
        .Where(answer => answer.Subject is not null)
        .ToLookup(answer => answer.Subject!);

    /// <remarks>Some range must exclude zero, or a measure that is never computed would be right.
    /// Money opens no route of a validity rollup, so its priced loss has no other value.</remarks>
    private static bool AreComplete(List<WorkedCase.Answer> answers) => answers.Exists(answer => answer.IsShortage)
        && answers.Exists(answer => !answer.IsShortage)
        && answers.Exists(answer => !answer.Admits(0) || answer.Subject is ("validity-rollup", "pricedLoss"));

    private static string Format(IGrouping<KindMeasure, WorkedCase.Answer> answers)
    {
        var conditions = answers.Select(answer => answer.IsShortage ? "shortage" : "ordinary").Distinct();
        return $"{answers.Key.Kind} {answers.Key.Name} {string.Join(", ", conditions.Order(StringComparer.Ordinal))}";
    }
}
