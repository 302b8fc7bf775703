using ScenarioGrid.Reporting.Formatting;
using Spectre.Console;

namespace ScenarioGrid.Cli.Output;

/// <summary>A progress bar that is redrawn in the background until it is disposed, and then disappears.</summary>
internal sealed class ProgressDisplay : IDisposable
{
    private const int BarWidth = 16;

    private readonly TaskCompletionSource _closed = new();
    private readonly Task _rendering;
    private ProgressTask[] _tasks = [];

    /// <summary>Shows an empty bar in each row.</summary>
    public ProgressDisplay(IAnsiConsole console, int rowCount)
    {
        RowCount = rowCount;
        var description = new TaskDescriptionColumn { Alignment = Justify.Left };
        _rendering = console.Progress()
            .AutoClear(true)
            .Columns(new ProgressBarColumn { Width = BarWidth }, description)
            .StartAsync(context =>
            {
                _tasks = [.. Enumerable.Range(0, rowCount).Select(_ => context.AddTask("starting", maxValue: 1))];
                return _closed.Task;
            });
    }

    public int RowCount { get; }

    /// <summary>Sets the text and the bar of each row.</summary>
    public void Update(IReadOnlyList<ProgressRow> rows)
    {
        foreach (var (task, row) in _tasks.Zip(rows))
        {
            task.Description = Markup.Escape(StyledText.Sanitise(row.Text));
            task.IsIndeterminate = row.Fraction is null;
            task.Value = row.Fraction ?? 0;
        }
    }

    /// <summary>Erases the bar and shows the cursor again.</summary>
    public void Dispose()
    {
        _closed.TrySetResult();
        _rendering.GetAwaiter().GetResult();
    }
}
