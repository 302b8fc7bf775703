using System.Text;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests;

/// <summary>The code for Windows and Arm that can run on any system.</summary>
[Collection(SmallRun.Collection)]
public class PortabilityTests(SmallRun run)
{
    [Fact]
    public void A_reopened_lock_is_held_after_a_failed_and_a_successful_move()
    {
        using var folder = new TempFolder();
        Directory.CreateDirectory(folder["draft"]);
        Directory.CreateDirectory(folder["taken/cells"]);
        using (var runLock = RunLock.Acquire(folder["draft"], "run"))
        {
            Assert.Throws<IOException>(() => runLock.MoveFolder(folder["taken"], mustReopen: true));
            Assert.True(RunLock.IsHeld(folder["draft"]));

            runLock.MoveFolder(folder["run"], mustReopen: true);
            Assert.True(RunLock.IsHeld(folder["run"]));
        }

        Assert.Empty(Directory.GetFiles(folder["run"]));
    }

    [Theory]
    [InlineData("sharing violation", 0x80070020, 3)]
    [InlineData("disk full", 0x80070070, 1)]
    public void Only_a_file_in_use_causes_further_attempts(string error, uint code, int expected)
    {
        var attempts = 0;
        void Fail()
        {
            attempts++;
            throw new IOException(error, unchecked((int)code));
        }

        Assert.Throws<IOException>(() => SharingRetry.Run(Fail, attempts: 3, TimeSpan.Zero));
        Assert.Equal(expected, attempts);
    }

    [Fact]
    public void The_new_content_of_a_result_file_in_use_is_saved_under_a_free_name()
    {
        using var folder = new TempFolder();
        File.WriteAllText(folder["cells.csv"], "open");
        File.WriteAllText(folder["cells-2.csv"], "other");
        static void Refuse(string from, string to) => throw new IOException("in use", unchecked((int)0x80070020));

        var error = Assert.Throws<FileInUseException>(
            () => AtomicFile.Write(folder["cells.csv"], file => file.Write("new"u8), keepsCopy: true, Refuse));

        Assert.Contains(folder["cells-3.csv"], error.Message, StringComparison.Ordinal);
        var contents = Directory.GetFiles(folder.Path).Order(StringComparer.Ordinal).Select(File.ReadAllText);
        Assert.Equal(["other", "new", "open"], contents);
    }

    [SkippableFact]
    public async Task An_export_to_a_file_that_Excel_holds_gives_one_message_and_keeps_both_versions()
    {
        Skip.IfNot(OperatingSystem.IsWindows(), "only Windows refuses to replace an open file");
        using var folder = new TempFolder();
        string[] export = ["export", run.Run, "--format", "csv", "--out", folder["cells.csv"]];
        (await ConsoleRun.RunAsync(export)).Expect(ExitCode.Ok);

        using (File.Open(folder["cells.csv"], FileMode.Open, FileAccess.ReadWrite, FileShare.Read))
        {
            var ended = (await ConsoleRun.RunAsync(export)).Expect(ExitCode.CannotWrite);
            Assert.Contains(folder["cells-2.csv"], Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        }

        Assert.Equal(File.ReadAllBytes(folder["cells.csv"]), File.ReadAllBytes(folder["cells-2.csv"]));
    }

    [Theory]
    [InlineData("nul", true)]
    [InlineData("Com1.csv", true)]
    [InlineData("run.", true)]
    [InlineData("comp", false)]
    [InlineData("aux-01", false)]
    public void Device_names_are_reserved_on_Windows(string name, bool isReserved) =>
        Assert.Equal(isReserved, SafeName.IsReservedOnWindows(name));

    [Theory]
    [InlineData(false, "scenariogrid show 'it'\\''s \u2019$x'")]
    [InlineData(true, "scenariogrid show 'it''s \u2019\u2019$x'")]
    public void A_printed_command_is_quoted_for_its_shell(bool isPowerShell, string expected) =>
        Assert.Equal(expected, ShellCommand.Format(["show", "it's \u2019$x"], isPowerShell));

    [Fact]
    public void A_byte_order_mark_and_CRLF_do_not_change_the_stored_campaign()
    {
        var text = File.ReadAllText(SmallRun.File);
        var bytes = Encoding.UTF8.GetBytes('\ufeff' + text.ReplaceLineEndings("\r\n"));
        var problems = new DiagnosticBag();

        var source = CampaignSource.Open(SmallRun.File, bytes, BuiltInComponents.Catalog, problems);

        Assert.Equal(text, source?.Bind([], problems)?.Text);
    }

    [Fact]
    public void The_error_for_a_UTF_16_campaign_names_the_encoding()
    {
        var problems = new DiagnosticBag();

        Assert.Null(SpecText.Decode("f", Encoding.Unicode.GetBytes("\ufeffversion: 1"), problems));
        Assert.Contains("UTF-16", problems.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_sign_of_a_NaN_does_not_change_the_result_hash()
    {
        static string Hash(double nan) => CellResult.Hash([new(0, [new Estimate(nan, nan, nan, nan, 1)], null)]);

        Assert.Equal(Hash(double.NaN), Hash(BitConverter.Int64BitsToDouble(0x7ff8_0000_0000_0000)));
    }
}
