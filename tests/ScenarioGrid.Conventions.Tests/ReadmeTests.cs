using System.CommandLine;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli;
using ScenarioGrid.Cli.Arguments;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The commands shown in the README and the documentation use only subcommands, options and files that
/// exist.</summary>
public partial class ReadmeTests
{
    private static readonly string[] DotnetSubcommands =
        ["build", "test", "run", "restore", "publish", "format", "pack", "tool", "nuget"];

    /// <summary>Prefixes of the paths that commands create, which are not in the repository.</summary>
    private static readonly string[] GeneratedPaths =
        ["runs", "artifacts/", "bin/", "campaign.yaml", "connections.yaml", "markets.yaml"];

    private static readonly string[] Suffixes = [".yaml", ".csproj", ".sln", ".cs", ".md", ".txt", ".sh"];

    [Fact]
    public void Every_command_names_existing_subcommands_and_files()
    {
        var files = Repository.Files("docs", ".md").Append("README.md").ToList();
        Assert.True(files.Count > 10);
        Violations.AssertNone(files.SelectMany(file => FindCommands(Repository.Lines(file))
            .SelectMany(c => FindErrors(c).Select(f => $"{file}: {c}: {f}"))));
    }

    [Fact]
    public void The_tutorial_lists_the_campaign_that_other_pages_link_to() => Assert.Contains(
        $"file=bridge.yaml\n{Repository.Read("docs/bridge.yaml")}```",
        Repository.Read("docs/tutorial.md"),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("scenariogrid vanish examples/oracles/oracle-window.yaml", "no subcommand 'vanish'")]
    [InlineData("./scenariogrid run examples/no-such-file.yaml", "no file 'examples/no-such-file.yaml'")]
    [InlineData("scenariogrid run examples/no-such-file.yaml", "no file 'examples/no-such-file.yaml'")]
    [InlineData("./scenariogrid run fund.yaml", "no file 'fund.yaml'")]
    [InlineData("scenariogrid list --runes x", "Unrecognized command or argument '--runes'.")]
    [InlineData("dotnet dance", "no dotnet subcommand 'dance'")]
    [InlineData("dotnet test tests/No.Such.Tests", "no file 'tests/No.Such.Tests'")]
    public void An_invalid_command_is_reported(string command, string error) =>
        Assert.Equal([error], FindErrors(command));

    [Theory]
    [InlineData("scenariogrid --help")]
    [InlineData("scenariogrid run --help")]
    [InlineData("scenariogrid run risk/fund.yaml --set \"fund.capital=2M USD\"")]
    [InlineData("dotnet build ScenarioGrid.sln -c Release")]
    [InlineData("dotnet run --project src/ScenarioGrid.Cli -- validate tests/corpus/bad/B09-unknown-key.yaml")]
    public void A_valid_command_is_accepted(string command) => Assert.Empty(FindErrors(command));

    /// <summary>Returns the dotnet and scenariogrid commands in the code blocks, without the prompt.</summary>
    private static IEnumerable<string> FindCommands(IEnumerable<string> lines)
    {
        var isFenced = false;
        foreach (var line in lines)
        {
            isFenced ^= line.TrimStart().StartsWith("```", StringComparison.Ordinal);
            var text = line.Trim();
            text = text.StartsWith("$ ", StringComparison.Ordinal) ? text[2..] : text;
            if (isFenced && text.Split(' ')[0] is "dotnet" or "scenariogrid" or "./scenariogrid")
            {
                yield return text.Split('#')[0].Trim();
            }
        }
    }

    private static IEnumerable<string> FindErrors(string command)
    {
        var words = Word().Matches(command).Select(w => w.Value).TakeWhile(w => w[0] != '>' && w != "|")
            .Select(w => w.Trim('"', '\'')).ToArray();
        var separator = Array.IndexOf(words, "--");
        var afterSeparator = separator >= 0 ? words[(separator + 1)..] : [];
        var arguments = words[0] == "dotnet" ? afterSeparator : words[1..];
        var subcommand = arguments.FirstOrDefault(w => !w.StartsWith('-'));
        if (words is ["dotnet", var first, ..] && !first.StartsWith('-') && !DotnetSubcommands.Contains(first))
        {
            yield return $"no dotnet subcommand '{words[1]}'";
        }

        var commands = CommandList.CreateGroups().SelectMany(group => group.Commands).ToList();
        if (subcommand is not null && !commands.Any(c => c.Name == subcommand))
        {
            yield return $"no subcommand '{subcommand}'";
        }
        else if (arguments.Length > 0)
        {
            var root = new RootCommand { PluginOption.Create() };
            commands.ForEach(root.Subcommands.Add);
            foreach (var error in root.Parse(arguments).Errors.Take(1))
            {
                yield return error.Message;
            }
        }

        // The installed tool runs in the reader's folder, so only paths into the repository's folders must exist.
        var isInstalledTool = words[0] == "scenariogrid";
        var files = words[1..].Where(IsFile).Where(f => !isInstalledTool || StartsInRepository(f));
        foreach (var file in files.Where(f => !Repository.Exists(f)))
        {
            yield return $"no file '{file}'";
        }
    }

    private static bool StartsInRepository(string path) =>
        path.Split('/') is [not ("" or "." or "..") and var folder, _, ..] && Repository.Exists(folder);

    /// <summary>Matches one shell argument.</summary>
    [GeneratedRegex("""(?:"[^"]*"|'[^']*'|\\.|[^ ])+""")]
    private static partial Regex Word();

    /// <summary>Returns true for a literal path that no command creates.</summary>
    private static bool IsFile(string word) => !word.StartsWith('-') && !word.StartsWith('$')
        && !GeneratedPaths.Any(prefix => word.StartsWith(prefix, StringComparison.Ordinal))
        && !word.Contains("://", StringComparison.Ordinal)
        && (word.Contains('/', StringComparison.Ordinal)
            || Suffixes.Any(s => word.EndsWith(s, StringComparison.Ordinal)));
}
