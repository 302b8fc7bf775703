using ScenarioGrid.Reporting.Formatting;
using Spectre.Console;

namespace ScenarioGrid.Cli.Output;

/// <summary>A progress bar that is redrawn in the background until it is disposed, and then disappears.</summary>
internal sealed class ProgressDisplay : IDisposable
{
    private const int BarWidth = 16;

    private readonly TaskCompletionSource _closed = new();
    private readonly Task _rendering;
    private ProgressTask? _task;

    /// <summary>Shows an empty bar.</summary>
    public ProgressDisplay(IAnsiConsole console)
    {
        var description = new TaskDescriptionColumn { Alignment = Justify.Left };
        _rendering = console.Progress()
            .AutoClear(true)
            .Columns(new ProgressBarColumn { Width = BarWidth }, description)
            .StartAsync(context =>
            {
                _task = context.AddTask("starting", maxValue: 1);
                return _closed.Task;
            });
    }

    /// <summary>Sets the text and the completed fraction, which is null if the total is unknown.</summary>
    public void Update(string text, double? fraction)
    {
        if (_task is { } task)
        {
            task.Description = Markup.Escape(StyledText.Sanitise(text));
            task.IsIndeterminate = fraction is null;
            task.Value = fraction ?? 0;
        }
    }

    /// <summary>Erases the bar and shows the cursor again.</summary>
    public void Dispose()
    {
        _closed.TrySetResult();
        _rendering.GetAwaiter().GetResult();
    }
}
