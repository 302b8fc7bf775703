using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The examples and templates that are embedded in the program.</summary>
public static partial class ExampleCampaigns
{
    private const string Prefix = "ScenarioGrid.Examples.";
    private const string Templates = "Templates for your own system";
    private const string Suffix = ".yaml";
    private const string InputPrefix = "ScenarioGrid.ExampleInputs/";

    /// <summary>The example that the page What if opens by default.</summary>
    internal const string DefaultName = "cap-increase";

    /// <summary>The example that it opens on a silo, which reads no files.</summary>
    internal const string DefaultWithoutFiles = "liquidation-threshold";

    /// <summary>The names of the examples, sorted.</summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. typeof(ExampleCampaigns).Assembly.GetManifestResourceNames()
            .Where(n => n.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(n => n[Prefix.Length..^Suffix.Length]).Order(StringComparer.Ordinal)];

    /// <summary>The files that examples read, by their paths relative to the examples.</summary>
    internal static IEnumerable<string> InputFileNames => InputResources.Keys;

    private static Dictionary<string, string> InputResources { get; } =
        typeof(ExampleCampaigns).Assembly.GetManifestResourceNames()
            .Where(n => n.StartsWith(InputPrefix, StringComparison.Ordinal))
            .ToDictionary(n => n[InputPrefix.Length..].Replace('\\', '/'), StringComparer.Ordinal);

    /// <summary>The names of the examples by the kinds of components and attacks that they use.</summary>
    private static readonly Lazy<ILookup<string, string>> Uses = new(() => Names
        .SelectMany(n => UsedName().Matches(Encoding.UTF8.GetString(Read(n)))
            .Select(m => (Used: m.Groups["name"].Value, n)))
        .Distinct().ToLookup(u => u.Used, u => u.n));

    /// <summary>The examples with their questions. The templates, which are drafts, come first.</summary>
    internal static IReadOnlyList<CampaignLink> Links =>
        field ??= [.. Names.Select(CreateLink).OrderBy(link => link.Group != Templates)];

    /// <summary>Returns the names of the examples that use a kind of component or attack.</summary>
    public static IReadOnlyList<string> FindByUsage(string name) => [.. Uses.Value[name]];

    /// <summary>Returns the campaign file of an example, for use in a folder that contains the schema.</summary>
    public static byte[] Read(string name)
    {
        using var resource = typeof(ExampleCampaigns).Assembly.GetManifestResourceStream(Prefix + name + Suffix)!;
        using var reader = new StreamReader(resource);
        var text = reader.ReadToEnd().Replace("$schema=../", "$schema=./", StringComparison.Ordinal);
        return Encoding.UTF8.GetBytes(text);
    }

    /// <summary>Returns the relative paths of the input files that an example names.</summary>
    public static IReadOnlyList<string> FindInputFiles(string name)
    {
        var text = Encoding.UTF8.GetString(Read(name));
        var named = InputFileNames.Where(file => text.Contains(file, StringComparison.Ordinal));
        return [.. named.Order(StringComparer.Ordinal)];
    }

    /// <summary>Writes input files of the examples below a folder.</summary>
    /// <exception cref="IOException">A file exists or cannot be written.</exception>
    public static void WriteInputFiles(IEnumerable<string> files, string folder)
    {
        ArgumentNullException.ThrowIfNull(files);
        foreach (var file in files)
        {
            var path = Path.Combine(folder, file);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            using var resource = typeof(ExampleCampaigns).Assembly.GetManifestResourceStream(InputResources[file])!;
            using var copy = new FileStream(path, FileMode.CreateNew);
            resource.CopyTo(copy);
        }
    }

    private static CampaignLink CreateLink(string name)
    {
        var root = (SpecMap)SpecReader.Read(name, Read(name), new DiagnosticBag())!;
        var description = root.TryGet("description", out var node) ? ((SpecScalar)node).Text : "";
        var question = description[..(description.IndexOf('?', StringComparison.Ordinal) + 1)];
        var group = root.TryGet("draft", out _) ? Templates : "Examples";
        return new CampaignLink(group, WhatIfChoice.ExamplePrefix + name, name, question);
    }

    /// <summary>Matches the value of the keys "kind" and "attack".</summary>
    [GeneratedRegex(@"\b(?:kind|attack): *(?<name>[a-z][\w-]*)")]
    private static partial Regex UsedName();
}
