using System.Text.Encodings.Web;
using System.Text.Json;
using System.Xml.Linq;

namespace ScenarioGrid.Conventions.Tests.Supply;

/// <summary>Checks that third-party packages are listed, acceptably licensed and pinned by hash.</summary>
/// <remarks>
/// Set <c>PACKAGES_REWRITE=1</c> to regenerate the notices and the bill of materials, then review the diff.
/// </remarks>
public class PackageTests
{
    private const string Heading = "## Packages\n";
    private const string Notices = "THIRD-PARTY.md";
    private const string Sbom = "deploy/sbom.json";

    private static readonly string[] Allowed = ["MIT", "Apache-2.0", "BSD-3-Clause"];

    private static readonly JsonSerializerOptions JsonOptions =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    [Fact]
    public void Every_package_has_a_licence_that_allows_redistribution() =>
        Violations.AssertNone(Package.All.Where(p => !p.Licence.Split(" AND ").All(Allowed.Contains))
            .Select(p => $"{p.Name}: '{p.Licence}'"));

    [Fact]
    public void The_notices_name_every_package_with_its_licence()
    {
        var text = Repository.Read(Notices);
        var head = text[..text.IndexOf(Heading, StringComparison.Ordinal)];
        AssertFileEquals(Notices, head + Heading
            + "\nThese packages are listed in the lock files of the CLI, the silo and the store.\n\n"
            + "| package | version | licence | authors |\n|---|---|---|---|\n"
            + string.Concat(Package.All.Select(p => $"| {p.Name} | {p.Version} | {p.Licence} | {p.Authors} |\n")));
    }

    [Fact]
    public void The_bill_of_materials_lists_every_package()
    {
        var version = XDocument.Load(Path.Combine(Repository.Root, "Directory.Build.props"))
            .Descendants("Version").Single().Value;
        var product = JsonSerializer.Serialize(
            new { type = "application", name = "ScenarioGrid", version }, JsonOptions);
        var packages = Package.All.Select(p => JsonSerializer.Serialize(new
        {
            type = "library", name = p.Name, version = p.Version, purl = $"pkg:nuget/{p.Name}@{p.Version}",
            licenses = p.Licence.Split(" AND ").Select(id => new { license = new { id } }),
        }, JsonOptions));
        AssertFileEquals(Sbom, $$"""
            {"bomFormat":"CycloneDX","specVersion":"1.6","version":1,"metadata":{"component":{{product}}},"components":[
            {{string.Join(",\n", packages)}}
            ]}

            """);
    }

    /// <summary>
    /// The hash makes a restore reject a package with different content, whichever feed it comes from.
    /// </summary>
    [Fact]
    public void Lock_files_contain_the_hash_of_every_package()
    {
        var files = Repository.Files(".", "packages.lock.json");
        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            var frameworks = JsonDocument.Parse(Repository.Read(file)).RootElement.GetProperty("dependencies");
            var packages = frameworks.EnumerateObject().SelectMany(framework => framework.Value.EnumerateObject())
                .Where(p => p.Value.GetProperty("type").GetString() != "Project");
            var withoutHash = packages.Where(p => !p.Value.TryGetProperty("contentHash", out _));
            Violations.AssertNone(withoutHash.Select(p => $"{file}: {p.Name}"));
        }
    }

    private static void AssertFileEquals(string file, string expected)
    {
        if (Environment.GetEnvironmentVariable("PACKAGES_REWRITE") == "1")
        {
            File.WriteAllText(Path.Combine(Repository.Root, file), expected);
        }

        Assert.Equal(expected, Repository.Exists(file) ? Repository.Read(file) : "");
    }
}
