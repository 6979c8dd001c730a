#!/bin/sh
# Writes images.tar, as docker save does. Its two images have some of this machine's programs.
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
mkdir -p root/bin root/etc root/tmp root/srv/seeded root/home/shop
for name in sh cat chmod chown chroot cp getent id ls mkdir od perl rm setpriv sleep stat sync touch; do
  cp -L "$(command -v $name)" root/bin/
  ldd root/bin/$name | grep -o '/[^ ]*' | xargs cp -L --parents -t root
done
printf 'root:x:0:0::/root:/bin/sh\nshop:x:70:71::/home/shop:/bin/sh\n' >root/etc/passwd
printf 'root:x:0:\nshop:x:71:\nstaff:x:50:shop\n' >root/etc/group
echo 'from the image' >root/srv/seeded/note
echo hidden >root/etc/secret
chmod -R a+rX root
chmod 600 root/etc/secret
chmod 1777 root/tmp
tar -C root --owner=0 --group=0 --mtime=@0 --sort=name -cf layer.tar .

layers="\"rootfs\": {\"diff_ids\": [\"sha256:$(sha256sum <layer.tar | cut -c1-64)\"]}"
echo "{$layers}" >small.json
cat >server.json <<END
{$layers, "config": {
  "User": "shop", "WorkingDir": "/home/shop", "Env": ["MODE=image", "KEPT=yes"], "StopSignal": "SIGQUIT",
  "Entrypoint": ["sh", "-c", "trap 'echo quits; exit' QUIT; echo \$0 \$MODE \$KEPT \$PWD \$HOME \$\$ \$(id -G); sleep 3; touch /tmp/up; sleep 99 & wait"],
  "Cmd": ["usual"],
  "Healthcheck": {"Test": ["CMD-SHELL", "test -e /tmp/up && rm /tmp/up"], "Interval": 2000000000}}}
END
cat >manifest.json <<END
[{"Config": "small.json", "RepoTags": ["small:latest"], "Layers": ["layer.tar"]},
 {"Config": "server.json", "RepoTags": ["server:latest"], "Layers": ["layer.tar"]}]
END
tar -cf images.tar manifest.json small.json server.json layer.tar
