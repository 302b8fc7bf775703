using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Venues;
using ScenarioGrid.Testing;

namespace ScenarioGrid.Tests.Engine.Inputs.DataFormats;

/// <summary>A temporary folder with a data file and a campaign whose instance <c>subject</c> reads it.</summary>
internal sealed class MarketDataFolder : IDisposable
{
    /// <summary>The market price at which venues open.</summary>
    public const double Price = 2000;

    public string Path { get; } = Directory.CreateTempSubdirectory("market-data").FullName;

    /// <summary>The initial price of the campaign's market, in dollars.</summary>
    public int Spot { get; set; } = (int)Price;

    /// <summary>The errors and warnings of the last campaign.</summary>
    public DiagnosticBag Problems { get; private set; } = new();

    /// <summary>The only error of the last campaign.</summary>
    public Diagnostic Error => Assert.Single(Problems.Sorted());

    public static double Figure(Campaign campaign, string name) =>
        campaign.Inputs.Single().Summary.Figures.Single(figure => figure.Name == name).Value;

    public static Func<string, double> Means(Campaign campaign)
    {
        var result = CellRunner.Run(new ScenarioPlan(campaign), [0]).Single();
        Assert.Null(result.Error);
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        return measure => result.At(campaign.IndexOfMeasure(measure), mean, campaign.Statistics.Count).Value;
    }

    public static T Create<T>(Campaign campaign)
        where T : Component
    {
        var subject = campaign.Instances.Single(instance => instance.Name == "subject");
        return (T)subject.Kind.Create([.. subject.Values]);
    }

    /// <summary>Opens the venue, sends it one order and returns the output.</summary>
    public static double Trade(Campaign campaign, bool isSale, double amount)
    {
        var venue = Create<Venue>(campaign);
        var ports = venue.VenuePorts;
        var harness = new Harness(venue).Set(ports.MarketPrice, Price).Set(ports.ChainIsUp, 1).Start();
        harness.Set(isSale ? ports.Sell : ports.Buy, amount).Step();
        return isSale ? ports.Proceeds.Span[0] : ports.BoughtBase.Span[0];
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);

    /// <summary>Writes data.csv.</summary>
    public void Write(params IEnumerable<string> lines) =>
        File.WriteAllLines(System.IO.Path.Combine(Path, "data.csv"), lines);

    /// <summary>Copies a file of real data to data.csv, or skips the test, and returns its lines.</summary>
    public string[] CopyRealData(string name)
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(folder), $"SCENARIOGRID_DATA does not name a folder with {name}");
        var lines = File.ReadAllLines(System.IO.Path.Combine(folder!, name));
        Write(lines);
        return lines;
    }

    /// <summary>Binds a campaign, given the keys of the subject and any further lines.</summary>
    public Campaign? TryBind(string subject, string rest = "")
    {
        var text = $$"""
            version: 1
            campaign: data
            paths: 8
            scenario:
              horizon: 6h
              tick: 10m
              instances:
                eth: {kind: gbm-market, spot: {{Spot}} USD, volatility: 50 %/yr}
                subject: {market: eth, {{subject}}}
            {{rest}}
            """;
        Problems = new DiagnosticBag();
        var file = System.IO.Path.Combine(Path, "c.yaml");
        return CampaignSource.Open(file, Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, Problems)
            ?.Bind([], Problems);
    }

    /// <summary>Binds a campaign and asserts that it is valid.</summary>
    public Campaign Bind(string subject, string rest = "")
    {
        var campaign = TryBind(subject, rest);
        Assert.True(campaign is not null, Problems.ToString());
        return campaign;
    }
}
