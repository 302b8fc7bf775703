using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that the Dockerfile matches the projects, pins its images and includes no secrets.</summary>
public partial class DockerfileTests
{
    private static readonly string[] Instructions = [.. LineContinuation()
        .Replace(Repository.Read("deploy/Dockerfile"), " ").Split('\n')
        .Select(l => l.Trim()).Where(l => l.Length > 0 && l[0] != '#')];

    private static string[] LastStage => Instructions[Array.FindLastIndex(Instructions, i => i.StartsWith("FROM "))..];

    [Fact]
    public void Base_images_are_pinned()
    {
        var images = Instructions.Where(i => i.StartsWith("FROM ")).Select(i => i.Split(' ').First(IsImage)).ToArray();
        Assert.All(images, i => Assert.True(SiloContract.IsPinned(i), i));

        static bool IsImage(string word) => word.Contains('/', StringComparison.Ordinal)
            && !word.StartsWith("--", StringComparison.Ordinal);
    }

    [Fact]
    public void The_entry_point_matches_the_silo_project_and_only_the_image_restores_runtime_packs()
    {
        var project = XDocument.Load(
            Path.Combine(Repository.Root, "src/ScenarioGrid.Silo/ScenarioGrid.Silo.csproj"));
        Assert.Empty(project.Descendants("AssemblyName"));
        Assert.Equal("""ENTRYPOINT ["/app/ScenarioGrid.Silo"]""", LastStage.Single(i => i.StartsWith("ENTRYPOINT")));
        Assert.Empty(project.Descendants("RuntimeIdentifiers"));
        Assert.Contains(Instructions, i => i.Contains("dotnet restore --locked-mode -r ", StringComparison.Ordinal));
    }

    [Fact]
    public void Every_project_that_the_silo_needs_is_restored_and_every_copied_file_exists()
    {
        var copied = Instructions.Where(i => i.StartsWith("COPY ") && !i.Contains("--from", StringComparison.Ordinal))
            .SelectMany(i => i.Split(' ')[1..^1]).ToArray();
        Violations.AssertNone(copied.Where(c => !Repository.Exists(c)));
        Violations.AssertNone(FindProjects("src/ScenarioGrid.Silo/ScenarioGrid.Silo.csproj")
            .SelectMany(p => new[] { p, $"{Path.GetDirectoryName(p)}/packages.lock.json" }).Except(copied));
    }

    [Fact]
    public void No_secret_can_be_copied_into_the_image()
    {
        Violations.AssertNone(Instructions.Where(i => SecretWord().IsMatch(i)));
        var ignored = Repository.Lines(".dockerignore").Where(l => l.Length > 0 && l[0] != '#').ToArray();
        Assert.Equal("*", ignored[0]);
        Assert.DoesNotContain(ignored, l => l.StartsWith("!deploy", StringComparison.Ordinal));
    }

    private static IEnumerable<string> FindProjects(string project)
    {
        var folder = Path.GetDirectoryName(project)!;
        var references = XDocument.Load(Path.Combine(Repository.Root, project)).Descendants("ProjectReference");
        return references
            .Select(r => Path.GetFullPath(Path.Combine(Repository.Root, folder, r.Attribute("Include")!.Value)))
            .SelectMany(p => FindProjects(Path.GetRelativePath(Repository.Root, p).Replace('\\', '/')))
            .Prepend(project).Distinct();
    }

    [GeneratedRegex(@"\\\n\s*")]
    private static partial Regex LineContinuation();

    [GeneratedRegex("password|secret|token", RegexOptions.IgnoreCase)]
    private static partial Regex SecretWord();
}
