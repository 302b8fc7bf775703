using System.Globalization;
using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Models;

/// <summary>Tests of the campaigns in <c>tests/cases/connections</c>, in which an event crosses a connection.</summary>
/// <remarks>
/// The header of each derives its answer. A line <c># status: Fail</c> states the verdict, and a line
/// <c># mean: MEASURE LOW HIGH</c> the range of a mean in base units.
/// </remarks>
public class ConnectionCaseTests
{
    private static readonly string Folder = Path.Combine(Corpus.Root, "tests", "cases", "connections");

    public static TheoryData<string> Names =>
        [.. Directory.GetFiles(Folder, "*.yaml").Select(file => Path.GetFileNameWithoutExtension(file))];

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Names))]
    public async Task A_campaign_has_the_answer_that_its_header_derives(string name)
    {
        var file = Path.Combine(Folder, name + ".yaml");
        var lines = (await File.ReadAllLinesAsync(file)).Select(line => line.Split(' ')).ToList();
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        Assert.Contains(lines, line => line is ["#", "status:" or "mean:", ..]);
        foreach (var line in lines)
        {
            if (line is ["#", "status:", var status])
            {
                Assert.Equal(Enum.Parse<RunStatus>(status), result.Assessment.Status);
            }
            else if (line is ["#", "mean:", var measure, var low, var high])
            {
                var mean = result.GetEstimate(0, measure + ".mean").Value;
                Assert.True(mean >= Parse(low) && mean <= Parse(high), $"{measure} is {mean}, not in [{low}, {high}].");
            }
        }
    }

    private static double Parse(string number) => double.Parse(number, CultureInfo.InvariantCulture);
}
