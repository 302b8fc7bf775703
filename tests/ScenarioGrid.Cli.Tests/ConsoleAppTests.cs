using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests;

[Collection(SmallRun.Collection)]
public class ConsoleAppTests
{
    [Theory]
    [InlineData("there is no command 'shw' (did you mean 'show'?)", "shw")]
    [InlineData("there is no command 'monitor resum' (did you mean 'resume'?)", "monitor", "resum", "x")]
    [InlineData("there is no command 'monitor ad' (did you mean 'add'?)", "--progress", "none", "monitor", "ad")]
    [InlineData("there is no command 'monitr' (did you mean 'monitor'?)", "monitr", "show", "x")]
    [InlineData("--confirm needs a whole number, not 'N'", "monitor", "resume", "x", "--confirm", "N")]
    [InlineData("there is no command 'vrify' (did you mean 'verify'?)", "vrify", "x")]
    [InlineData("there is no option '--pths' (did you mean '--paths'?)", "validate", "a.yaml", "--pths", "3")]
    public async Task A_mistyped_command_or_option_gets_a_suggestion(string line, params string[] args)
    {
        var ended = (await ConsoleRun.RunAsync(args)).Expect(ExitCode.Usage);
        Assert.Equal(line, ended.ErrorLines[0]);
        Assert.StartsWith("try: scenariogrid ", ended.ErrorLines[1], StringComparison.Ordinal);
        Assert.Equal(2, ended.ErrorLines.Length);
        Assert.Empty(ended.Out);
    }

    [Theory]
    [InlineData("there is no command 'convergence'", "convergence", "a.yaml")]
    [InlineData("there is no command 'query'", "query", "done", "select 1")]
    [InlineData("there is no option '--cluster'", "model-check", "a.yaml", "--cluster", "local")]
    [InlineData("there is no option '--checks'", "list", "--checks")]
    public async Task An_unknown_command_or_option_is_named_in_the_error(string start, params string[] args)
    {
        var ended = (await ConsoleRun.RunAsync(args)).Expect(ExitCode.Usage);

        Assert.StartsWith(start, ended.ErrorLines[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("help", "nothing")]
    [InlineData("list", "--progress", "loud")]
    [InlineData("show")]
    [InlineData("trace", "x")]
    [InlineData("run", "x.yaml", "--paths", "many")]
    [InlineData("list", "-o", "xml")]
    [InlineData("export", "done", "--format", "arrow")]
    public async Task A_usage_error_exits_with_2_and_prints_no_results(params string[] args)
    {
        var ended = (await ConsoleRun.RunAsync(args)).Expect(ExitCode.Usage);
        Assert.Empty(ended.Out);
        Assert.NotEmpty(ended.ErrorLines);
    }

    [Theory]
    [InlineData("show", "nothing")]
    [InlineData("explain", "nothing-of-that-name-at-all")]
    [InlineData("init", "nothing")]
    public async Task An_unknown_run_name_or_template_exits_with_4(params string[] args) =>
        Assert.Single((await ConsoleRun.RunAsync(args)).Expect(ExitCode.NotFound).ErrorLines);

    [Theory]
    [InlineData("search", "balance")]
    public async Task An_alias_selects_its_command(string alias, string command)
    {
        var help = (await ConsoleRun.RunAsync(alias, "--help")).Expect(ExitCode.Ok);

        Assert.Contains($"scenariogrid {command} <file>", help.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void No_command_has_two_options_with_the_same_name()
    {
        var commands = CommandList.CreateGroups().SelectMany(group => group.Commands)
            .SelectMany(command => command.Subcommands.Prepend(command));

        Assert.All(commands, command =>
            Assert.Distinct(command.Options.SelectMany(option => option.Aliases.Prepend(option.Name))));
    }

    [Theory]
    [InlineData]
    [InlineData("help")]
    [InlineData("--help")]
    public async Task The_help_fits_one_screen_and_names_every_command(params string[] args)
    {
        var help = (await ConsoleRun.RunAsync(args)).Expect(ExitCode.Ok);

        Assert.InRange(help.Out.Count(c => c == '\n'), 1, 30);
        Assert.All(help.OutLines, line => Assert.True(line.Length <= 80, line));
        Assert.All(CommandList.CreateGroups().SelectMany(group => group.Commands),
            command => Assert.Matches($"(\n  |[:,] ){command.Name}[ ,\n]", help.Out));
    }

    [Fact]
    public async Task The_help_command_describes_a_subcommand() => Assert.Equal(
        await ConsoleRun.RunAsync("cluster", "up", "--help"), await ConsoleRun.RunAsync("help", "cluster", "up"));

    [Fact]
    public async Task Every_command_summary_fits_a_line_of_80_columns()
    {
        var help = (await ConsoleRun.RunAsync("help", "--all")).Expect(ExitCode.Ok);

        var commands = help.OutLines.Skip(1).TakeWhile(line => line != "Options");
        Assert.All(commands, line => Assert.True(line.Length <= 80, line));
    }

    [Fact]
    public async Task Help_goes_to_standard_output_and_names_the_exit_codes()
    {
        using var child = CliProcess.Start("--help", "--all");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Ok);
        Assert.Contains("130 interrupted", ended.Out.ReplaceLineEndings(" "), StringComparison.Ordinal);
        Assert.Empty(ended.Error);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Results_go_to_standard_output_and_messages_to_standard_error()
    {
        using var folder = new TempFolder();
        using var child = CliProcess.Start(
            "run", SmallRun.File, "--runs", folder.Path, "--cells", "twap.window=5m", "-o", "csv");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Ok);
        Assert.StartsWith("cell,status,", ended.Out, StringComparison.Ordinal);
        Assert.Equal(5, ended.OutLines.Length);
        Assert.StartsWith("small-01: 4 configurations x 64 paths x 240 ticks", ended.Error, StringComparison.Ordinal);
        Assert.Contains(Path.Combine("small-01", "summary.md"), ended.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Piped_output_has_no_colour_and_no_redrawn_line()
    {
        using var folder = new TempFolder();
        using var child = CliProcess.StartWith(
            new() { ["TERM"] = "xterm-256color" }, "run", SmallRun.File, "--runs", folder.Path);
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Ok);
        Assert.DoesNotContain('\u001b', ended.Out + ended.Error);
        Assert.DoesNotContain('\r', ended.Out + ended.Error);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("TERM=xterm", true)]
    [InlineData("TERM=xterm NO_COLOR=1", false)]
    [InlineData("TERM=dumb", false)]
    public async Task Colour_is_used_on_a_terminal_unless_it_is_turned_off(string environment, bool isColoured)
    {
        using var child = CliProcess.StartShell($"{environment} script -qec \"$SG explain es99\" /dev/null");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Ok);
        Assert.Equal(isColoured, ended.Out.Contains("\u001b[1m", StringComparison.Ordinal));
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_full_standard_output_exits_with_74()
    {
        using var child = CliProcess.StartShell("$SG schema > /dev/full");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.CannotWrite);
        Assert.Single(ended.ErrorLines);
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_closed_pipe_is_not_an_error()
    {
        using var child = CliProcess.StartShell("$SG schema | head -1");
        Assert.Equal(["{"], (await child.WaitForExitAsync()).Expect(ExitCode.Ok).OutLines);
    }
}
