using System.Text.Json;
using System.Xml.Linq;

namespace ScenarioGrid.Conventions.Tests.Supply;

/// <summary>A NuGet package that one of the product's executables depends on.</summary>
/// <param name="Name">The package ID.</param>
/// <param name="Version">The resolved version.</param>
/// <param name="Licence">The SPDX identifiers of the licences that apply, joined by AND.</param>
/// <param name="Authors">The authors listed in the package metadata.</param>
internal sealed record Package(string Name, string Version, string Licence, string Authors)
{
    /// <summary>Manually reviewed licences of packages that give only a licence file or URL.</summary>
    private static readonly Dictionary<string, string> ReviewedLicences = new(StringComparer.OrdinalIgnoreCase)
    {
        ["CommandLineParser"] = "MIT", ["diskann-garnet"] = "MIT", ["K4os.Compression.LZ4"] = "MIT",
        ["KeraLua"] = "MIT", ["System.Security.Cryptography.ProtectedData"] = "MIT",
        ["Nethereum.ABI"] = "MIT", ["Nethereum.Contracts"] = "MIT", ["Nethereum.Hex"] = "MIT",
        ["Nethereum.JsonRpc.Client"] = "MIT", ["Nethereum.Merkle.Patricia"] = "MIT", ["Nethereum.Model"] = "MIT",
        ["Nethereum.RLP"] = "MIT", ["Nethereum.RPC"] = "MIT", ["Nethereum.Util"] = "MIT",
        ["Nethereum.Util.Rest"] = "MIT",
    };

    private static readonly string Folder = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
        ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");

    /// <summary>All packages in the lock files of the CLI, the silo and the store.</summary>
    public static IReadOnlyList<Package> All { get; } = [.. new[] { "Cli", "Silo", "Garnet" }
        .SelectMany(p => ReadLockFile($"src/ScenarioGrid.{p}/packages.lock.json")).Distinct()
        .OrderBy(p => p.Name, StringComparer.OrdinalIgnoreCase).ThenBy(p => p.Version, StringComparer.Ordinal)
        .Select(p => Load(p.Name, p.Version))];

    private static IEnumerable<(string Name, string Version)> ReadLockFile(string file)
    {
        var frameworks = JsonDocument.Parse(Repository.Read(file)).RootElement.GetProperty("dependencies");
        return frameworks.EnumerateObject().SelectMany(framework => framework.Value.EnumerateObject())
            .Where(p => p.Value.GetProperty("type").GetString() != "Project")
            .Select(p => (p.Name, p.Value.GetProperty("resolved").GetString()!));
    }

    private static Package Load(string name, string version)
    {
        var file = Path.Combine(
            Folder, name.ToLowerInvariant(), version.ToLowerInvariant(), $"{name.ToLowerInvariant()}.nuspec");
        var metadata = XDocument.Load(file).Root!.Elements().First().Elements()
            .GroupBy(e => e.Name.LocalName).ToDictionary(g => g.Key, g => g.First());
        var licence = metadata.GetValueOrDefault("license");
        var spdxId = licence?.Attribute("type")?.Value == "expression"
            ? licence.Value
            : ReviewedLicences.GetValueOrDefault(name, "");
        return new(name, version, spdxId, metadata["authors"].Value.Trim());
    }
}
