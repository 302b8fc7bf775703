using System.Text;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The example campaigns that are embedded in the program.</summary>
public static partial class ExampleCampaigns
{
    private const string Prefix = "ScenarioGrid.Examples.";
    private const string Suffix = ".yaml";

    /// <summary>The example that the editor opens by default.</summary>
    public const string DefaultName = "liquidation-threshold";

    /// <summary>The names of the examples, sorted.</summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. typeof(ExampleCampaigns).Assembly.GetManifestResourceNames()
            .Where(n => n.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(n => n[Prefix.Length..^Suffix.Length]).Order(StringComparer.Ordinal)];

    /// <summary>The names of the examples by the kinds, shocks, attacks, crises and statistics that they use.</summary>
    private static readonly Lazy<ILookup<string, string>> Uses = new(() => Names
        .SelectMany(n => UsedName().Matches(Encoding.UTF8.GetString(Read(n)))
            .Select(m => (Used: m.Groups["name"].Value, n)))
        .Distinct().ToLookup(u => u.Used, u => u.n));

    /// <summary>Returns the names of the examples that use a kind, shock, attack, crisis or statistic.</summary>
    public static IReadOnlyList<string> FindByUsage(string name) => [.. Uses.Value[name]];

    /// <summary>Returns the campaign file of an example.</summary>
    public static byte[] Read(string name)
    {
        using var resource = typeof(ExampleCampaigns).Assembly.GetManifestResourceStream(Prefix + name + Suffix)!;
        var bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Matches the value of keys such as "kind:", and the statistic of an objective or limit.</summary>
    [GeneratedRegex(@"\b(?:kind|shock|attack|crisis|shape): *(?<name>[a-z][\w-]*)"
        + @"|(?:imi[sz]e|-) +[\w.-]+\.(?<name>[a-z]+[0-9.]*)(?![\w.])")]
    private static partial Regex UsedName();
}
