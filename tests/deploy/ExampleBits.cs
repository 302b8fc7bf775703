using System.Security.Cryptography;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Models;

/// <summary>
/// Prints a hash of all measures of each example below the working directory, for one configuration on 8 paths.
/// </summary>
/// <remarks>As a start-up hook, it runs inside any archive, and takes the place of the command line.</remarks>
internal static class StartupHook
{
    private static readonly string[] Reduction = ["paths=8", "uncertainties={}", "assumptions={}"];

    public static void Initialize()
    {
        var files = Directory.EnumerateFiles(".", "*.yaml", SearchOption.AllDirectories).Where(IsCampaign);
        foreach (var file in files.OrderBy(Path.GetFileName, StringComparer.Ordinal))
        {
            Console.Out.Write($"{Path.GetFileName(file)} {ComputeHash(file)}\n");
        }

        Environment.Exit(0);
    }

    private static bool IsCampaign(string file) =>
        File.ReadLines(file).Any(line => line.StartsWith("campaign:", StringComparison.Ordinal));

    private static string ComputeHash(string file)
    {
        var whole = CampaignLoader.Load(file, BuiltInComponents.Catalog, Reduction);
        var campaign = whole.WithOnlyCells([whole.Current ?? 0]).WithAllMeasures();
        var results = new List<CellResult>();
        WhatIf.CreateLocalSimulator(1)(campaign, results.AddRange, CancellationToken.None).Wait();

        var result = results.Single();
        return result.Error is null
            ? Convert.ToHexStringLower(SHA256.HashData(result.ToCanonicalBytes()))
            : throw new InvalidOperationException($"{file}: {result.Error}");
    }
}
