using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Bands;

/// <summary>Helpers that run whole campaigns for comparison with published figures.</summary>
internal static class CampaignRuns
{
    /// <summary>Reads a campaign from this folder or from the examples, and applies the overrides.</summary>
    public static Campaign Read(string name, params string[] overrides)
    {
        var localFile = Path.Combine(Corpus.Root, "tests", "ScenarioGrid.Tests", "Bands", name + ".yaml");
        var file = File.Exists(localFile) ? localFile : ExampleFiles.Paths[name];
        var bytes = File.ReadAllBytes(file);
        var problems = new DiagnosticBag();
        var root = (SpecMap)SpecReader.Read(name, bytes, problems)!;
        var campaign = overrides.Length == 0
            ? CampaignFile.Bind(root, Encoding.UTF8.GetString(bytes), BuiltInComponents.Catalog, problems)
            : CampaignOverrides.Read(name, root, overrides, BuiltInComponents.Catalog, problems);
        Assert.Equal("", problems.ToString());
        return campaign! with { StressCases = StressCaseSet.None };
    }

    /// <summary>Runs the cell with the given settings and returns a lookup of means by measure name.</summary>
    public static Func<string, double> RunMeans(Campaign campaign, params (string Axis, double Value)[] settings)
    {
        var plan = new ScenarioPlan(campaign);
        var result = Assert.Single(CellRunner.Run(plan, [FindCell(plan, settings)]));
        Assert.Null(result.Error);
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        return measure => result.At(campaign.IndexOfMeasure(measure), mean, campaign.Statistics.Count).Value;
    }

    /// <summary>Runs every cell of the campaign, without recording time series.</summary>
    public static RunOutcome RunAllCells(Campaign campaign) =>
        SampleAssessment.CreateOutcome(campaign, CellRunner.Run(new ScenarioPlan(campaign)));

    /// <summary>Runs the cell with the given settings and records the given ports at every tick.</summary>
    /// <returns>The values, indexed by port ("instance.port"), tick and path.</returns>
    public static double[][][] RecordSeries(
        Campaign campaign, string[] ports, params (string Axis, double Value)[] settings)
    {
        var plan = new ScenarioPlan(campaign, (campaign.Paths + Vec.MaxWidth - 1) / Vec.MaxWidth * Vec.MaxWidth);
        var instances = ScenarioFactory.CreateInstances(plan);
        var block = ScenarioFactory.StartBlock(plan, plan.Cells.Settings(FindCell(plan, settings)), instances, 0, null);
        var lanes = ports.Select(port => port.Split('.', 2)).Select(names =>
            Array.Find(instances, i => i.Name == names[0])!.Port(names[1])[0]).ToArray();
        var values = ports.Select(_ => new double[campaign.Ticks][]).ToArray();
        block.AfterTick = tick =>
        {
            for (var port = 0; port < lanes.Length; port++)
            {
                values[port][tick] = lanes[port].Span[..campaign.Paths].ToArray();
            }
        };
        block.Run(campaign.Ticks);
        return values;
    }

    private static long FindCell(ScenarioPlan plan, (string Axis, double Value)[] settings)
    {
        var axes = plan.Cells.Axes.Select(axis => axis.Name).ToList();
        Assert.Equal(axes.Order(), settings.Select(s => s.Axis).Order());
        return Enumerable.Range(0, (int)plan.Cells.Count).Single(cell =>
            Array.TrueForAll(settings, s => plan.Cells.Settings(cell)[axes.IndexOf(s.Axis)] == s.Value));
    }
}
