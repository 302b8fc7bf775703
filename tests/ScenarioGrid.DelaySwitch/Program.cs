using ScenarioGrid.DelaySwitch;

// usage: DelaySwitch --rules FILE --seed N PORT...
// Creates one TAP interface per port in the current network namespace. The caller then moves each interface to the
// namespace that it serves. The rules file is reloaded whenever it changes.
if (args.Length < 6 || args[0] != "--rules" || args[2] != "--seed")
{
    Console.Error.WriteLine("usage: DelaySwitch --rules FILE --seed N PORT PORT...");
    return 64;
}

var file = args[1];
using var networkSwitch = new Switch([.. args[4..].Select(name => new Tap(name))], ulong.Parse(args[3]));
networkSwitch.Start();
using var watcher = new FileSystemWatcher(Path.GetDirectoryName(Path.GetFullPath(file))!, Path.GetFileName(file));
Console.WriteLine("ready");
var text = "";
while (true)
{
    var latest = File.Exists(file) ? File.ReadAllText(file) : "";
    if (latest != text)
    {
        text = latest;
        try
        {
            networkSwitch.Set(Rule.Read(text));
            Console.WriteLine("rules: " + text.Trim());
        }
        catch (FormatException error)
        {
            Console.Error.WriteLine(error.Message + "; the previous rules remain in effect");
        }
    }

    // A change made between the read and the wait is picked up a second later.
    watcher.WaitForChanged(WatcherChangeTypes.All, 1000);
}
