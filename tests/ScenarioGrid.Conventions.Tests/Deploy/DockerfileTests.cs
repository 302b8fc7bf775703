using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that the Dockerfile pins its images and includes no secrets.</summary>
public partial class DockerfileTests
{
    private static readonly string[] Instructions = [.. LineContinuation()
        .Replace(Repository.Read("deploy/Dockerfile"), " ").Split('\n')
        .Select(l => l.Trim()).Where(l => l.Length > 0 && l[0] != '#')];

    [Fact]
    public void Base_images_are_pinned()
    {
        var images = Instructions.Where(i => i.StartsWith("FROM ")).Select(i => i.Split(' ').First(IsImage)).ToArray();
        Assert.All(images, i => Assert.True(SiloContract.IsPinned(i), i));

        static bool IsImage(string word) => word.Contains('/', StringComparison.Ordinal)
            && !word.StartsWith("--", StringComparison.Ordinal);
    }

    [Fact]
    public void No_secret_can_be_copied_into_the_image()
    {
        Violations.AssertNone(Instructions.Where(i => SecretWord().IsMatch(i)));
        var ignored = Repository.Lines(".dockerignore").Where(l => l.Length > 0 && l[0] != '#').ToArray();
        Assert.Equal("*", ignored[0]);
        Assert.DoesNotContain(ignored, l => l.StartsWith("!deploy", StringComparison.Ordinal));
    }

    [GeneratedRegex(@"\\\n\s*")]
    private static partial Regex LineContinuation();

    [GeneratedRegex("password|secret|token", RegexOptions.IgnoreCase)]
    private static partial Regex SecretWord();
}
