using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Supply;

/// <summary>A version names one product, because package managers take an equal version for equal content.</summary>
public sealed class VersionTests
{
    private static readonly Version Product =
        Version.Parse(Regex.Match(Repository.Read("Directory.Build.props"), "<Version>(.*)</Version>").Groups[1].Value);

    [Fact]
    public void The_changelog_starts_with_this_version_and_names_no_version_twice()
    {
        var headings = Regex.Matches(Repository.Read("CHANGELOG.md"), @"^## (\S+)", RegexOptions.Multiline);
        var versions = headings.Select(heading => Version.Parse(heading.Groups[1].Value)).ToList();

        Assert.Equal(Product, versions[0]);
        Assert.Equal(versions.Distinct().OrderDescending(), versions);
    }

    [Theory]
    [InlineData("python/pyproject.toml", @"(?m)^version = ""([\d.]+)""")]
    [InlineData("docker-compose.yml", @"silo:([\d.]+)")]
    [InlineData("deploy/Dockerfile", @"silo:([\d.]+)")]
    [InlineData("deploy/kubernetes/silo.yaml", @"silo:([\d.]+)")]
    [InlineData("docs/operations.md", @"silo:([\d.]+)")]
    [InlineData("docs/install.md", @"scenariogrid-([\d.]+)-")]
    public void A_file_that_states_the_version_states_this_one(string file, string pattern) =>
        Assert.Equal([Product.ToString()], Find(file, pattern));

    [Theory]
    [InlineData("samples/Directory.Build.props", "<ScenarioGridVersion>(.*)<")]
    [InlineData("docs/how-to/use-the-library.md", @"ScenarioGrid\.\w+"" Version=""(.*)""")]
    [InlineData("docs/how-to/write-a-plug-in.md", @"ScenarioGrid\.\w+"" Version=""(.*)""")]
    public void A_reference_to_the_packages_takes_the_latest_commit_of_this_version(string file, string pattern) =>
        Assert.Equal([$"{Product.ToString(2)}.*"], Find(file, pattern));

    private static IEnumerable<string> Find(string file, string pattern) =>
        Regex.Matches(Repository.Read(file), pattern).Select(match => match.Groups[1].Value).Distinct();
}
