using System.Text;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The campaigns that come with the program.</summary>
public static partial class ExampleCampaigns
{
    private const string Prefix = "ScenarioGrid.Examples.";
    private const string Suffix = ".yaml";

    /// <summary>The one to begin with.</summary>
    public const string First = "oracle-window";

    /// <summary>Their names, sorted.</summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. typeof(ExampleCampaigns).Assembly.GetManifestResourceNames()
            .Where(n => n.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(n => n[Prefix.Length..^Suffix.Length]).Order(StringComparer.Ordinal)];

    /// <summary>The kinds, shocks, attacks, crises and statistics of each.</summary>
    private static readonly Lazy<ILookup<string, string>> Uses = new(() => Names
        .SelectMany(n => Named().Matches(Encoding.UTF8.GetString(Read(n)))
            .Select(m => (Used: m.Groups["name"].Value, n)))
        .Distinct().ToLookup(u => u.Used, u => u.n));

    /// <summary>Names of those that use a kind, shock, attack, crisis or statistic.</summary>
    public static IReadOnlyList<string> Using(string name) => [.. Uses.Value[name]];

    /// <summary>The text of one.</summary>
    public static byte[] Read(string name)
    {
        using var resource = typeof(ExampleCampaigns).Assembly.GetManifestResourceStream(Prefix + name + Suffix)!;
        var bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>What follows "kind:" and the like, and the statistic that ends an objective or a threshold.</summary>
    [GeneratedRegex(@"\b(?:kind|shock|attack|crisis|shape): *(?<name>[a-z][\w-]*)"
        + @"|(?:imi[sz]e|-) +[\w.-]+\.(?<name>[a-z]+[0-9.]*)(?![\w.])")]
    private static partial Regex Named();
}
